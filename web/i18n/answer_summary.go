package i18n

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftplayground/raft"
	"raftplayground/raft/why"
)

// Summary is the short form of an answer. Every part but Lead may be empty.
type Summary struct {
	Lead   string `json:"lead"`             // what matters most, and then the outcome and its cause
	Cause  string `json:"cause,omitempty"`  // only the causes, as a clause
	Rule   string `json:"rule,omitempty"`   // the fact that decided the outcome
	Advice string `json:"advice,omitempty"` // what to do, or what happens next
	Tested string `json:"tested,omitempty"` // how the cause was confirmed; it belongs with the details
}

// Summary returns the short form of an answer. The claims are its details.
func (p *Printer) Summary(a *why.Answer) Summary {
	if a.Lead == nil {
		return Summary{}
	}
	p = p.Of(a.Algorithm)
	s := Summary{Lead: p.Claim(a.Lead), Advice: p.advice(a)}
	if len(a.Causes) > 0 {
		var causes []string
		for i := range a.Causes {
			causes = append(causes, p.cause(&a.Causes[i], a.Lead))
		}
		s.Cause = spaced(p.clauses(causes))
		s.Lead = capitalized(p.T("why.because", A("causes", s.Cause), A("outcome", s.Lead)))
	} else if a.Question == why.Slow && a.Path != nil && len(a.Path.Parts) > 0 && a.Lead.Code != "bypassed" && (a.Path.Done || a.Lead.Code != "lag") {
		longest := a.Path.Longest()
		s.Lead = p.T("why.longest", A("total", p.TimeBar(a.Path, 0).Title), A("span", rounded(longest.Span)), A("wait", p.wait(&longest)))
	}
	if i := slices.IndexFunc(a.Claims, func(c why.Claim) bool { return c.Code == "untested" }); i >= 0 && len(a.Causes) == 0 {
		s.Advice = p.sentences(s.Advice, p.Claim(&a.Claims[i]))
	}
	if a.Principle != nil {
		if s.Rule = p.Claim(a.Principle); answersQuestion(a) {
			s.Lead, s.Rule = p.sentences(s.Rule, s.Lead), ""
		}
	}
	if r := a.Replay; r != nil && r.Runs > 1 {
		key := "why.replayed"
		if r.Recurred > 0 {
			key += ".mostly"
		}
		s.Tested = p.T(key, A("from", p.moment(r.From)), A("runs", r.Runs))
	}
	s.Lead = p.sentences(p.claims(a, "violated", "ruleOff", "fate", "overwrote", "outage", "rivals"), spaced(s.Lead))
	s.Rule = p.sentences(p.claims(a, "catchingUp", "reinstalls"), s.Rule)
	s.Advice = p.sentences(spaced(s.Advice), p.claims(a, "rebuild"))
	return s
}

// answersQuestion reports whether the deciding fact is what was asked about, and the cause only its background.
func answersQuestion(a *why.Answer) bool {
	return len(a.Causes) > 0 && a.Question != why.Slow && a.Lead.Code != "staleRead" && a.Lead.Code != "violated" &&
		slices.Contains([]string{"vote", "skipped", "local", "adopted", "decided", "answered"}, a.Principle.Code)
}

// claims returns the text of an answer's claims with these codes, other than the opening claim.
func (p *Printer) claims(a *why.Answer, codes ...string) (text string) {
	for i := range a.Claims {
		if c := &a.Claims[i]; slices.Contains(codes, c.Code) && c.Code != a.Lead.Code {
			text = p.sentences(text, p.Claim(c))
		}
	}
	return text
}

var unspaced = regexp.MustCompile(`(\p{Han})([A-Z])`)

// spaced adds the space that Chinese has before a Latin word, where one clause meets the next.
func spaced(text string) string { return unspaced.ReplaceAllString(text, "$1 $2") }

// clauses joins the parts of one sentence.
func (p *Printer) clauses(all []string) string {
	last := len(all) - 1
	if last == 0 {
		return all[0]
	}
	return p.T("why.and", A("first", strings.Join(all[:last], p.T("why.comma"))), A("last", all[last]))
}

// cause returns a culprit as a clause. It's in the present tense if both the culprit and the outcome last.
func (p *Printer) cause(c *why.Culprit, outcome *why.Claim) string {
	fields := p.claimFields(&c.Facts)
	key := "why.cause." + c.Code
	if c.Code == "option" {
		key += "." + c.Key
	}
	key = p.variant(key, &why.Claim{Facts: c.Facts})
	if outcome.At == 0 && c.Until == 0 && !c.Partly && p.has(key+".lasts") {
		key += ".lasts"
	}
	return p.fill(key, fields)
}

// maxSteps is how many commands a sentence lists.
const maxSteps = 3

// advice says what to do about an answer, or else what would have been or will be.
func (p *Printer) advice(a *why.Answer) string {
	var steps []string
	key := "why.advice.can"
	for _, c := range a.Claims {
		if c.Obstacle && c.Kind != why.Future && len(c.Remedies) > 0 {
			if len(steps) == 0 && c.Kind == why.Advice && c.Code != "readRule" && c.Code != "first" {
				return p.Claim(&c)
			}
			steps = append(steps, p.steps(&c)...)
			if c.Kind == why.Cause && a.Question != why.Vote && a.Question != why.Action {
				if key = "why.advice.fix"; len(a.Causes) > 0 && a.Lead.At != 0 {
					key = "why.advice.recover"
				}
			}
		}
	}
	switch i := slices.IndexFunc(a.Claims, func(c why.Claim) bool { return c.Kind == why.Cause && c.RoundTrip != 0 && !c.Obstacle }); {
	case len(steps) > maxSteps:
		return p.T("why.advice.steps")
	case len(steps) > 0 && i >= 0:
		return p.T("why.advice.either", A("steps", p.inOrder(steps)), A("other", p.steps(&a.Claims[i])[0]))
	case len(steps) > 0:
		return p.T(key, A("steps", p.inOrder(steps)))
	}
	if i := slices.IndexFunc(a.Claims, func(c why.Claim) bool {
		return c.Code == "moveLeader" || c.Code == "preVote" || c.Code == "unrecoverable"
	}); i >= 0 {
		return p.Claim(&a.Claims[i])
	}
	if r := a.Replay; r != nil && r.Took > 0 && a.Lead.At != 0 && a.Question == why.Slow {
		return p.T("why.advice.without", A("took", rounded(r.Took)))
	}
	next := []string{"wins", "reaches", "overwritten", "givesUp", "unknown", "saidAgain"}
	if i := slices.IndexFunc(a.Claims, func(c why.Claim) bool { return slices.Contains(next, c.Code) }); i >= 0 && a.Claims[i].Code != a.Lead.Code {
		return p.Claim(&a.Claims[i])
	}
	return ""
}

func (p *Printer) inOrder(steps []string) string { return strings.Join(steps, p.T("why.then")) }

// steps returns the remedies of a claim as clauses.
func (p *Printer) steps(c *why.Claim) []string {
	var labels []string
	var servers []raft.NodeID
	first := c.Remedies[0]
	for _, r := range c.Remedies {
		label := p.Remedy(&r)
		initial, size := utf8.DecodeRuneInString(label)
		labels = append(labels, string(unicode.ToLower(initial))+label[size:])
		if r.Do == first.Do {
			servers = append(servers, r.Server)
		}
	}
	key := "why.advice." + first.Do
	if len(servers) == len(labels) && len(labels) > 1 && p.has(key) {
		if c.Take == 1 {
			key += ".one"
		} else if c.Take < len(labels) {
			key += ".some"
		}
		return []string{p.fill(key, p.claimFields(&why.Facts{Servers: servers, Count: uint64(c.Take)}))}
	}
	return labels[:c.Take]
}

// Citation returns the label of a link to an event: what happened, and when.
func (p *Printer) Citation(c why.Citation) string {
	key := "why.event." + c.What
	if c.Server == raft.None && p.has(key+".anywhere") {
		key += ".anywhere"
	} else if !p.has(key) {
		key = "why.event.other"
	}
	return p.T("why.event", A("what", p.T(key, A("server", c.Server.String()))), A("at", p.moment(c.At)))
}

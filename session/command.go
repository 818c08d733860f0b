package session

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	"raftplayground/raft"
	"raftplayground/raft/sim"
	"raftplayground/session/timeline"
)

// MaxCommandBytes is the maximum size of a command, over the socket or by POST.
const MaxCommandBytes = 4096

// The commands that change which moment of the run is shown, or how fast it plays, but not what happens in the run.
const (
	doPlay     = "play"
	doPause    = "pause"
	doSpeed    = "speed"
	doPace     = "pace"
	doStep     = "step"
	doStepBack = "stepBack"
	doUndo     = "undo"
	doSeek     = "seek"
	doJump     = "jump"
	doBranch   = "branch"
	doSwitch   = "switch"
	doLesson   = "lesson"
)

// Commands lists the names of all commands.
func Commands() []string {
	return append(sim.Verbs(), doPlay, doPause, doSpeed, doPace, doStep, doStepBack, doUndo, doSeek,
		doJump, doBranch, doSwitch, doLesson, doRun, doRewind, doCard)
}

// The range of `speed`, in cluster seconds per wall second, and its initial value: about one heartbeat per second, slow
// enough to follow each message.
const (
	MinSpeed     = 0.001
	MaxSpeed     = 100
	defaultSpeed = 0.05
)

// The refusal codes of this package; the simulation has its own.
const (
	CodeBadCommand    = "badCommand"
	CodeImpossible    = "impossible"
	CodeReadOnly      = "readOnly"
	CodeTooFast       = "tooFast"
	CodeTooLarge      = timeline.CodeTooLarge
	CodeUnknownBranch = timeline.CodeUnknownBranch
	CodeGone          = "gone"
)

// command is a well-formed command. Whether it is possible is checked when it is executed.
type command struct {
	id     json.RawMessage // nil if absent
	do     string
	speed  float64       // for doSpeed
	at     raft.Micros   // for doSeek, and for doBranch unless `here` is set
	here   bool          // for doBranch: at the present moment
	branch timeline.ID   // for doSwitch
	count  int           // for doUndo
	within *raft.Micros  // for doStep, if it is limited
	step   string        // for doLesson
	mark   timeline.Mark // for doJump
	back   bool          // for doJump
	guided guidedCommand // for doRun, doRewind and doCard
	action sim.Action    // for the commands that change the cluster

	scouted // for the commands in scouts
}

// parseCommand is strict: it refuses a command with any unknown or invalid field, so that a misspelled field is noticed
// at once. With a refusal it returns the command's id, if that could be read.
func parseCommand(raw []byte) (command, *sim.Refusal) {
	fields, refusal := decodeObject(raw)
	if refusal != nil {
		return command{}, refusal
	}
	var cmd command
	if id, ok := fields["id"]; ok {
		if !isInteger(id) {
			return cmd, badCommand(`"id" must be an integer, not %.40s`, id)
		}
		cmd.id = id
	}
	do, ok := fields["do"]
	if !ok {
		return cmd, badCommand(`"do" is missing; set it to a command name, for example {"do":"crash","server":"S2"}`)
	}
	if err := json.Unmarshal(do, &cmd.do); err != nil {
		return cmd, badCommand(`"do" must be a string, not %.40s`, do)
	}

	switch {
	case cmd.do == doSpeed:
		if refusal := onlyFields(cmd.do, fields, "x"); refusal != nil {
			return cmd, refusal
		}
		x, ok := fields["x"]
		if !ok {
			return cmd, badCommand(`"speed" needs "x", the simulated seconds per real second, from %v to %v`,
				MinSpeed, MaxSpeed)
		}
		if err := json.Unmarshal(x, &cmd.speed); err != nil || cmd.speed < MinSpeed || cmd.speed > MaxSpeed {
			return cmd, badCommand(`"x" must be a number from %v to %v, not %.40s`, MinSpeed, MaxSpeed, x)
		}
	case cmd.do == doPlay || cmd.do == doPause || cmd.do == doPace || cmd.do == doStepBack:
		return cmd, onlyFields(cmd.do, fields)
	case cmd.do == doStep:
		if within, ok := fields["within"]; ok {
			if err := json.Unmarshal(within, &cmd.within); err != nil || cmd.within == nil || *cmd.within < 0 {
				return cmd, badCommand(`"within" must be a non-negative simulated duration in µs, not %.40s`, within)
			}
		}
		return cmd, onlyFields(cmd.do, fields, "within")
	case cmd.do == doUndo:
		cmd.count = 1
		if count, ok := fields["count"]; ok && (json.Unmarshal(count, &cmd.count) != nil || cmd.count < 1) {
			return cmd, badCommand(`"count" must be a positive number of actions, not %.40s`, count)
		}
		return cmd, onlyFields(cmd.do, fields, "count")
	case cmd.do == doSeek || cmd.do == doBranch || cmd.do == doSwitch || cmd.do == doJump:
		return cmd, cmd.parseMove(fields)
	case cmd.do == doRun || cmd.do == doRewind || cmd.do == doCard:
		return cmd, cmd.guided.parse(cmd.do, raw, fields)
	case cmd.do == doLesson:
		if refusal := onlyFields(cmd.do, fields, "step"); refusal != nil {
			return cmd, refusal
		}
		if err := json.Unmarshal(fields["step"], &cmd.step); err != nil {
			return cmd, badCommand(`"lesson" needs "step", the ID of a step in this session's lesson`)
		}
	case cmd.do == sim.DoGoal:
		return cmd, badCommand("%q is not a command; the playground detects reached goals automatically", cmd.do)
	case sim.IsAction(cmd.do):
		action, err := sim.ActionOf(raw, fields)
		if err != nil {
			return cmd, asRefusal(err, CodeBadCommand)
		}
		cmd.action = action
	default:
		return cmd, badCommand("unknown command %.40q", cmd.do)
	}
	return cmd, nil
}

// parseMove parses the fields of a command that moves to another moment.
func (cmd *command) parseMove(fields map[string]json.RawMessage) *sim.Refusal {
	allowed := map[string][]string{doSeek: {"at"}, doBranch: {"at"}, doSwitch: {"branch"}, doJump: {"to", "back"}}
	if refusal := onlyFields(cmd.do, fields, allowed[cmd.do]...); refusal != nil {
		return refusal
	}
	switch cmd.do {
	case doSeek, doBranch:
		at, given := fields["at"]
		cmd.here = !given
		if !given && cmd.do == doBranch {
			return nil
		}
		if !given {
			return badCommand(`"seek" needs "at", a simulated time in µs, for example {"do":"seek","at":1200000}`)
		}
		if err := json.Unmarshal(at, &cmd.at); err != nil || cmd.at < 0 {
			return badCommand(`"at" must be a non-negative simulated time in µs, not %.40s`, at)
		}
	case doSwitch:
		branch, given := fields["branch"]
		if !given {
			return badCommand(`"switch" needs "branch", a branch number, for example {"do":"switch","branch":2}`)
		}
		if err := json.Unmarshal(branch, &cmd.branch); err != nil {
			return badCommand(`"branch" must be a branch number, not %.40s`, branch)
		}
	case doJump:
		var to string
		if err := json.Unmarshal(fields["to"], &to); err != nil {
			return badCommand(`"jump" needs "to", which is "election", "commit", "fault" or "violation"`)
		}
		var known bool
		cmd.mark, known = timeline.MarkNamed(to)
		if !known {
			return badCommand(`"to" must be "election", "commit", "fault" or "violation", not %.40q`, to)
		}
		if back, given := fields["back"]; given {
			if err := json.Unmarshal(back, &cmd.back); err != nil {
				return badCommand(`"back" must be true or false, not %.40s`, back)
			}
		}
	}
	return nil
}

// decodeObject decodes a JSON object into its raw fields. It refuses duplicate names, and names are case-sensitive;
// decoding into a struct would check neither.
func decodeObject(raw []byte) (map[string]json.RawMessage, *sim.Refusal) {
	decoder := json.NewDecoder(bytes.NewReader(raw))
	refuse := func(what string) (map[string]json.RawMessage, *sim.Refusal) {
		return nil, badCommand(`a command must be a single JSON object such as {"id":1,"do":"crash","server":"S2"}: `+
			`%s at byte %d`, what, decoder.InputOffset())
	}
	if open, err := decoder.Token(); err != nil {
		return refuse(syntaxOf(err))
	} else if open != json.Delim('{') {
		return refuse("found a different kind of value")
	}
	fields := make(map[string]json.RawMessage)
	for decoder.More() {
		token, err := decoder.Token()
		if err != nil {
			return refuse(syntaxOf(err))
		}
		name, _ := token.(string) // a key is always a string
		if _, twice := fields[name]; twice {
			return refuse(fmt.Sprintf("%.40q appears twice", name))
		}
		var value json.RawMessage
		if err := decoder.Decode(&value); err != nil {
			return refuse(syntaxOf(err))
		}
		if isNull(value) {
			return refuse(fmt.Sprintf("%.40q must not be null", name))
		}
		fields[name] = value
	}
	if _, err := decoder.Token(); err != nil {
		return refuse(syntaxOf(err))
	}
	if _, err := decoder.Token(); err != io.EOF {
		return refuse("unexpected text after the object")
	}
	return fields, nil
}

func syntaxOf(err error) string {
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return "the JSON is incomplete"
	}
	return "invalid JSON"
}

func onlyFields(do string, fields map[string]json.RawMessage, allowed ...string) *sim.Refusal {
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		if name != "id" && name != "do" && !slices.Contains(allowed, name) {
			return badCommand("%q has no field %.40q", do, name)
		}
	}
	return nil
}

// isInteger reports whether valid JSON is an integer that fits in 64 bits. Such an id can be returned unchanged.
func isInteger(raw json.RawMessage) bool {
	var n int64
	return json.Unmarshal(raw, &n) == nil
}

func isNull(raw json.RawMessage) bool { return string(raw) == "null" }

func badCommand(format string, args ...any) *sim.Refusal {
	return &sim.Refusal{Code: CodeBadCommand, Reason: fmt.Sprintf(format, args...)}
}

// asRefusal returns the refusal that err wraps, or a new refusal with the given code.
func asRefusal(err error, code string) *sim.Refusal {
	if refusal := (*sim.Refusal)(nil); errors.As(err, &refusal) {
		return refusal
	}
	return &sim.Refusal{Code: code, Reason: err.Error()}
}

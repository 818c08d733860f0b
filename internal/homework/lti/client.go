package lti

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"github.com/go-jose/go-jose/v4/jwt"
)

const (
	requestTimeout = 10 * time.Second
	maxReply       = 1 << 20
)

func newClient() *http.Client {
	return &http.Client{
		Timeout: requestTimeout,
		// A redirect could lead to a host that the operator hasn't listed.
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

// request is a call to a platform. It is a POST if it has a body.
type request struct {
	what        string // for error messages, such as "token URL"
	url, bearer string
	contentType string
	body        []byte
}

// call sends a request, and decodes the JSON reply unless reply is nil. It is the only function that contacts a platform.
// status is 0 if there was no response. Errors include neither the URL nor the reply, which may contain tokens.
func (t *Tool) call(ctx context.Context, p *platform, c request, reply any) (status int, err error) {
	if err := p.checkURL(c.what, c.url); err != nil {
		return 0, err
	}
	method := http.MethodGet
	if c.body != nil {
		method = http.MethodPost
	}
	r, err := http.NewRequestWithContext(ctx, method, c.url, bytes.NewReader(c.body))
	if err != nil {
		return 0, refuse(Invalid, "the %s is malformed", c.what)
	}
	r.Header.Set("User-Agent", "raft-playground")
	if reply != nil {
		r.Header.Set("Accept", "application/json")
	}
	if c.body != nil {
		r.Header.Set("Content-Type", c.contentType)
	}
	if c.bearer != "" {
		r.Header.Set("Authorization", "Bearer "+c.bearer)
	}
	response, err := t.client.Do(r)
	if err != nil {
		if withURL, ok := errors.AsType[*url.Error](err); ok {
			err = withURL.Err
		}
		return 0, refuse(Unreachable, "the request to the %s failed: %.200v", c.what, err)
	}
	defer response.Body.Close()
	body, err := io.ReadAll(io.LimitReader(response.Body, maxReply))
	switch status = response.StatusCode; {
	case status/100 != 2:
		return status, refuse(Unreachable, "the %s replied with HTTP status %d", c.what, status)
	case reply != nil && (err != nil || json.Unmarshal(body, reply) != nil):
		return status, refuse(Unreachable, "the %s didn't reply with the expected JSON", c.what)
	}
	return status, nil
}

const scoreScope = "https://purl.imsglobal.org/spec/lti-ags/scope/score"

// accessToken caches the token with which scores are sent to one platform.
type accessToken struct {
	mu      sync.Mutex
	value   string
	expires time.Time
}

// accessToken gets a token with the client credentials grant (Security Framework, section 4.1).
func (t *Tool) accessToken(ctx context.Context, p *platform) (string, error) {
	cached, _ := t.tokens.LoadOrStore(p.id(), &accessToken{})
	token := cached.(*accessToken)
	token.mu.Lock()
	defer token.mu.Unlock()
	now := t.now()
	if now.Before(token.expires) {
		return token.value, nil
	}
	claims := t.claimsTo(p, cmp.Or(p.Audience, p.TokenURL))
	claims.Subject, claims.ID = p.ClientID, rand.Text()
	assertion, err := t.sign(ctx, claims)
	if err != nil {
		return "", err
	}
	form := url.Values{
		"grant_type": {"client_credentials"}, "scope": {scoreScope},
		"client_assertion_type": {"urn:ietf:params:oauth:client-assertion-type:jwt-bearer"}, "client_assertion": {assertion},
	}
	var reply struct {
		Token   string      `json:"access_token"`
		Type    string      `json:"token_type"`
		Seconds json.Number `json:"expires_in"`
	}
	c := request{what: "token URL", url: p.TokenURL, contentType: "application/x-www-form-urlencoded", body: []byte(form.Encode())}
	if _, err := t.call(ctx, p, c, &reply); err != nil {
		return "", err
	}
	if reply.Token == "" || !strings.EqualFold(reply.Type, "bearer") {
		return "", refuse(Unreachable, "the token URL didn't reply with a bearer token")
	}
	seconds, _ := reply.Seconds.Int64() // without a lifetime, the token is used once
	token.value, token.expires = reply.Token, now.Add(time.Duration(min(seconds, 3600))*time.Second-clockSkew)
	return token.value, nil
}

// claimsTo returns the standard claims of a message to a platform. It is backdated, because platforms refuse a message from the future.
func (t *Tool) claimsTo(p *platform, audience string) jwt.Claims {
	now := t.now()
	return jwt.Claims{
		Issuer: p.ClientID, Audience: jwt.Audience{audience},
		IssuedAt: jwt.NewNumericDate(now.Add(-10 * time.Second)), Expiry: jwt.NewNumericDate(now.Add(4 * time.Minute)),
	}
}

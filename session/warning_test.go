package session

import (
	"bytes"
	"testing"
)

func TestBreakingARuleThatServersKeepGetsAWarning(t *testing.T) {
	inBubble(t, DefaultLimits(), func(t *testing.T, m *Manager) {
		s := create(t, m, Request{})
		for rule, warns := range map[string]bool{"heartbeat": true, "electionTimeout": true, "higherTerm": false} {
			reply := do(t, s, `{"do":"break","rule":"`+rule+`"}`)
			if frame := reply.AppendJSON(nil); reply.Refusal != nil || bytes.Contains(frame, []byte(`"warning":`)) != warns {
				t.Errorf("%s: %s", rule, frame)
			}
		}
	})
}

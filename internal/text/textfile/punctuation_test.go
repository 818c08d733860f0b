package textfile

import "testing"

func TestPlain(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"id：first", "id: first"},
		{"  - {id：s1，on：【role】}", "  - {id: s1, on: [role]}"},
		{"if: event.to == “leader”", `if: event.to == "leader"`},
		{"value: “红，蓝：都要”", `value: "红，蓝：都要"`},
		{`value: "红，蓝" # don't`, `value: "红，蓝" # don't`},
		{"servers：３", "servers: 3"},
		{"speed:\u00a00.05", "speed: 0.05"},
		{`{“version”：1，“seed”: 7}`, `{"version": 1, "seed": 7}`},
		{"plain: text, with 'quotes'\n", "plain: text, with 'quotes'\n"},
	} {
		if got := string(Plain([]byte(c.text), false)); got != c.want {
			t.Errorf("%s: got %s, want %s", c.text, got, c.want)
		}
	}
	if got := string(Plain([]byte("if: 'leader() ！= “”'"), true)); got != `if: 'leader() != ""'` {
		t.Errorf("an expression in quotes: %s", got)
	}
}

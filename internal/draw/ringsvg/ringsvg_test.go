package ringsvg

import (
	"slices"
	"testing"
)

var ring = Ring{Center: Point{10, 20}, RadiusX: 100, RadiusY: 50}

func TestServersGoClockwiseFromTheTop(t *testing.T) {
	for n, want := range map[int][]string{
		0: nil,
		1: {"10,20"},
		2: {"-90,20", "110,20"},
		4: {"10,-30", "110,20", "10,70", "-90,20"},
	} {
		var got []string
		for _, p := range ring.Servers(n) {
			got = append(got, Coord(p.X)+","+Coord(p.Y))
		}
		if !slices.Equal(got, want) {
			t.Errorf("%d servers: got %v, want %v", n, got, want)
		}
	}
}

func TestEveryPairIsLinkedOnce(t *testing.T) {
	var got [][2]int
	for _, l := range ring.Links(4) {
		got = append(got, [2]int{l.A, l.B})
	}
	if want := [][2]int{{0, 1}, {0, 2}, {0, 3}, {1, 2}, {1, 3}, {2, 3}}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestIdle(t *testing.T) {
	const want = `<line x1="-90" y1="20" x2="110" y2="20"></line>` +
		`<circle cx="-90" cy="20" r="38"></circle><text x="-90" y="27">S1</text>` +
		`<circle cx="110" cy="20" r="38"></circle><text x="110" y="27">S2</text>`
	if got := ring.Idle(2, 38, 0); got != want {
		t.Errorf("got %s", got)
	}
}

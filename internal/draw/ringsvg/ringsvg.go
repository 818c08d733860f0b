// Package ringsvg lays out a cluster as a ring, for every image and page that the server draws. The live view uses the
// same arrangement: see usualSeats in static/src/views/ring/geometry.ts.
package ringsvg

import (
	"fmt"
	"math"
	"strconv"
	"strings"
)

// Point is a position in SVG user units.
type Point struct{ X, Y float64 }

// Ring is the ellipse that the servers sit on.
type Ring struct {
	Center           Point
	RadiusX, RadiusY float64
}

// Servers returns the positions of n servers, clockwise from the top. Two servers sit side by side, and a single
// server sits in the center.
func (r Ring) Servers(n int) []Point {
	if n == 1 {
		return []Point{r.Center}
	}
	start := -math.Pi / 2
	if n == 2 {
		start = math.Pi
	}
	points := make([]Point, n)
	for i := range points {
		angle := start + float64(i)*2*math.Pi/float64(n)
		points[i] = Point{r.Center.X + r.RadiusX*math.Cos(angle), r.Center.Y + r.RadiusY*math.Sin(angle)}
	}
	return points
}

// Link connects the servers at indexes A and B, where A < B.
type Link struct {
	A, B     int
	From, To Point
}

// Links returns one link for each pair of n servers.
func (r Ring) Links(n int) []Link {
	var links []Link
	points := r.Servers(n)
	for a := range points {
		for b := a + 1; b < n; b++ {
			links = append(links, Link{a, b, points[a], points[b]})
		}
	}
	return links
}

// Idle returns the SVG elements for a cluster that hasn't started: its links, servers and their names. If track isn't 0,
// each server gets its timer's track, with that radius. The page's style sheet provides the colors.
func (r Ring) Idle(n int, radius, track float64) string {
	var b strings.Builder
	for _, l := range r.Links(n) {
		fmt.Fprintf(&b, `<line x1="%s" y1="%s" x2="%s" y2="%s"></line>`, Coord(l.From.X), Coord(l.From.Y), Coord(l.To.X), Coord(l.To.Y))
	}
	baseline := radius * 0.19 // centers the label vertically
	for i, p := range r.Servers(n) {
		if track != 0 {
			fmt.Fprintf(&b, `<circle class="track" cx="%s" cy="%s" r="%s"></circle>`, Coord(p.X), Coord(p.Y), Coord(track))
		}
		fmt.Fprintf(&b, `<circle cx="%s" cy="%s" r="%s"></circle>`, Coord(p.X), Coord(p.Y), Coord(radius))
		fmt.Fprintf(&b, `<text x="%s" y="%s">S%d</text>`, Coord(p.X), Coord(p.Y+baseline), i+1)
	}
	return b.String()
}

// Coord formats a coordinate, rounded to a whole unit.
func Coord(x float64) string { return strconv.Itoa(int(math.Round(x))) }

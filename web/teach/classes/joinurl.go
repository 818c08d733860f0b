package classes

import (
	"errors"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"raftplayground/teach/classroom"
	"raftplayground/web/serving/httpx"
	"raftplayground/web/serving/lan"
)

// Network describes how this server is connected. It is used to find a URL that students' devices can reach.
type Network struct {
	Listener    net.Addr // nil if unknown
	InContainer bool
	Addresses   func() ([]lan.Address, error)
}

// listenAddr returns the IP address and port that the server listens on. The address is invalid if it is unknown.
func (n Network) listenAddr() (netip.Addr, string) {
	if n.Listener == nil {
		return netip.Addr{}, ""
	}
	addr, err := netip.ParseAddrPort(n.Listener.String())
	if err != nil {
		return netip.Addr{}, ""
	}
	return addr.Addr().Unmap().WithZone(""), strconv.Itoa(int(addr.Port()))
}

// joinAddress is a base URL at which students may be able to reach this server.
type joinAddress struct {
	base string // such as http://192.168.1.20:8080, including the base path
	kind lan.Kind
	name string // of the network interface, if known
}

// Kinds of addresses, in addition to those that package lan finds.
const (
	fromRequest  lan.Kind = "asked" // from the request of the teacher's browser
	fromOperator lan.Kind = "given" // configured by the operator
)

// Reasons why phones can't open the teacher's URL, in cases where the server knows no better one.
const (
	loopbackOnly = "onlyLocal" // the server listens on the loopback interface only
	offline      = "offline"   // the machine has no network
	forwarded    = "forwarded" // the server is in a container or behind another program and can't see the machine's network
)

// joinAddresses returns at least one address to show to a class, best first. If phones can't use it, obstacle says why.
//
// The URL that the teacher requested normally works for everyone. If it is local, such as "localhost", the machine's
// own addresses are used instead. They are only revealed to a browser on the same machine.
func (h *Handlers) joinAddresses(r *http.Request) (addresses []joinAddress, obstacle string) {
	requested := joinAddress{base: h.deps.Site.BaseURL(r), kind: fromRequest}
	listener, port := h.deps.Network.listenAddr()
	host := hostname(r.Host)
	if h.deps.Site.URL != "" {
		requested.kind = fromOperator
		return []joinAddress{requested}, ""
	}
	if !listener.IsValid() || isPublic(host) {
		return []joinAddress{requested}, ""
	}
	interfaces, err := h.deps.Network.Addresses()
	if err != nil {
		h.deps.Log.Warn("failed to list network addresses", "error", err)
	}
	local := isLocal(host)
	isolated := h.deps.Network.InContainer && !slices.ContainsFunc(interfaces, func(a lan.Address) bool {
		return a.Kind == lan.WiFi || a.Kind == lan.Cable
	})
	if isolated || !isSameMachine(r, interfaces) {
		if local {
			obstacle = forwarded
		}
		return []joinAddress{requested}, obstacle
	}
	for _, a := range lan.Under(listener, interfaces) {
		base := "http://" + net.JoinHostPort(a.IP.String(), port) + h.deps.Site.BasePath
		address := joinAddress{base: base, kind: a.Kind, name: a.Interface}
		if address.base == requested.base {
			requested = address
			continue
		}
		addresses = append(addresses, address)
	}
	switch {
	case !local:
		return append([]joinAddress{requested}, addresses...), ""
	case len(addresses) > 0:
		return addresses, ""
	case listener.IsLoopback():
		return []joinAddress{requested}, loopbackOnly
	}
	return []joinAddress{requested}, offline
}

// hostname normalizes a host and strips its port.
func hostname(address string) string {
	u := url.URL{Host: address}
	return strings.ToLower(strings.TrimSuffix(u.Hostname(), "."))
}

// isLocal reports whether a host name refers to the machine itself.
func isLocal(host string) bool {
	if ip, err := netip.ParseAddr(host); err == nil && (ip.Unmap().IsLoopback() || ip.IsUnspecified()) {
		return true
	}
	return host == "localhost" || strings.HasSuffix(host, ".localhost")
}

// isPublic reports whether a host can be reached from outside the local network.
func isPublic(host string) bool {
	if ip, err := netip.ParseAddr(host); err == nil {
		ip = ip.Unmap()
		return !ip.IsPrivate() && !ip.IsLoopback() && !ip.IsLinkLocalUnicast() && !ip.IsUnspecified()
	}
	return strings.Contains(host, ".") && !isLocal(host) &&
		!slices.ContainsFunc(privateSuffixes, func(suffix string) bool { return strings.HasSuffix(host, suffix) })
}

// privateSuffixes are domains that exist only in a local network.
var privateSuffixes = []string{".local", ".lan", ".home", ".home.arpa", ".internal", ".intranet", ".localdomain", ".fritz.box"}

// isSameMachine reports whether the browser runs on the same machine as this server, without a proxy in between.
func isSameMachine(r *http.Request, interfaces []lan.Address) bool {
	if r.Header.Get("X-Forwarded-For") != "" || r.Header.Get("Forwarded") != "" {
		return false
	}
	remote := httpx.RemoteIP(r).WithZone("")
	return remote.IsLoopback() || slices.ContainsFunc(interfaces, func(a lan.Address) bool { return a.IP == remote })
}

// joinURL returns the best URL for students to join a class.
func (h *Handlers) joinURL(r *http.Request, code string) string {
	addresses, _ := h.joinAddresses(r)
	return addresses[0].joinURL(code)
}

// isPublic reports whether the address works from any network.
func (a joinAddress) isPublic() bool {
	u, err := url.Parse(a.base)
	return err == nil && (a.kind == fromRequest || a.kind == fromOperator) && isPublic(hostname(u.Host))
}

func (a joinAddress) joinURL(code string) string { return a.base + "/class/" + code }

// joinURLs is the response of JoinURLs.
type joinURLs struct {
	URLs     []joinURLEntry `json:"ways"`
	Obstacle string         `json:"obstacle,omitempty"`
	Public   bool           `json:"public"`
}

type joinURLEntry struct {
	URL       string   `json:"url"`
	Kind      lan.Kind `json:"kind"`
	Interface string   `json:"interface,omitempty"`
}

// JoinURLs returns the URLs at which students can currently reach the class, and none once it has ended. The teacher's page
// polls it, because the computer may switch networks.
func (h *Handlers) JoinURLs(w http.ResponseWriter, r *http.Request) error {
	w.Header().Set("Cache-Control", "no-store")
	c, err := h.Find.ByTeacher(r)
	if _, isOver := errors.AsType[*classroom.OverError](err); isOver {
		return httpx.JSON(w, http.StatusOK, joinURLs{URLs: []joinURLEntry{}})
	}
	if err != nil {
		return err
	}
	addresses, obstacle := h.joinAddresses(r)
	var entries []joinURLEntry
	for _, a := range addresses {
		entries = append(entries, joinURLEntry{a.joinURL(c.Code()), a.kind, a.name})
	}
	return httpx.JSON(w, http.StatusOK, joinURLs{entries, obstacle, addresses[0].isPublic()})
}

package main

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"strings"

	"raftplayground/internal/process/listen"
	"raftplayground/ops"
	"raftplayground/web"
)

// operatorOptions say what operators see.
func operatorOptions() []option {
	return []option{
		{"ops-addr", "", "address for Prometheus metrics (/metrics) and profiles (/debug/pprof/); a bare port listens on localhost only; disabled if unset", setOps},
		{"link", "", `add a link to the footer of every page, such as "Contact=https://example.org/contact"; repeat the flag for more links, or put one per line in the variable`, setLink},
		{"log-clients", "no", "include client IP addresses in the log: yes or no", setLogClients},
	}
}

func setOps(c *config, value string) (err error) {
	if value == "" {
		c.ops = ""
		return nil
	}
	c.ops, err = ops.ParseAddress(value)
	return err
}

// setLink adds links to those that are there. An empty value removes them.
func setLink(c *config, value string) error {
	if value == "" {
		c.web.FooterLinks = nil
		return nil
	}
	for line := range strings.Lines(value) {
		if strings.TrimSpace(line) == "" {
			continue
		}
		link, err := web.ParseLink(line)
		if err != nil {
			return err
		}
		c.web.FooterLinks = append(c.web.FooterLinks, link)
	}
	return nil
}

func setLogClients(c *config, value string) error {
	switch value {
	case "yes", "true":
		c.web.AddressesLogged = true
	case "no", "false":
		c.web.AddressesLogged = false
	default:
		return fmt.Errorf("%q must be yes or no, for example -log-clients=yes", value)
	}
	return nil
}

// serveOps serves metrics and profiles if they are asked for, until the function that it gives is called. at says where, for the log.
func serveOps(ctx context.Context, c config, sources ops.Sources, log *slog.Logger) (at slog.Attr, closeIt func(), err error) {
	if c.ops == "" {
		return at, func() {}, nil
	}
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", c.ops)
	if err != nil {
		return at, nil, fmt.Errorf("metrics: %w", listen.Explain(err, "ops-addr", c.ops))
	}
	return slog.String("metrics", "http://"+listener.Addr().String()+"/metrics"), ops.Serve(listener, sources, log), nil
}

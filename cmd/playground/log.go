package main

import (
	"io"
	"log/slog"
	"regexp"
)

func newLogger(c config, stderr io.Writer) *slog.Logger {
	options := &slog.HandlerOptions{Level: c.logLevel}
	if !c.web.AddressesLogged {
		options.ReplaceAttr = withoutClients
	}
	if c.logFormat == "json" {
		return slog.New(slog.NewJSONHandler(stderr, options))
	}
	return slog.New(slog.NewTextHandler(stderr, options))
}

// withoutClients removes the "client" attribute, and hides client addresses in the messages of net and net/http, such as
// "write tcp 192.0.2.1:80->192.0.2.7:4711: broken pipe" and "http: panic serving 192.0.2.7:4711: ...".
func withoutClients(_ []string, a slog.Attr) slog.Attr {
	if a.Key == "client" {
		return slog.Attr{}
	}
	text := ""
	switch value := a.Value.Any().(type) {
	case string:
		text = value
	case error:
		text = value.Error()
	default:
		return a
	}
	if hidden := clientAddress.ReplaceAllString(text, "${1}client"); hidden != text {
		a.Value = slog.StringValue(hidden)
	}
	return a
}

var clientAddress = regexp.MustCompile(`(->|\bserving |\berror from )(\[[0-9A-Fa-f:.]+(%[^\]\s]*)?\]|[0-9.]+):[0-9]+`)

package attach

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"
)

const (
	longestLine = 16 << 20 // bytes of a message
	lastLines   = 300      // of standard error, kept for whoever asks why a process has ended
	toldLines   = 20       // of these
	lingering   = time.Second
)

// process is one run of the program. Whatever it starts in its process group ends with it.
type process struct {
	cmd    *exec.Cmd
	group  group
	stdin  *os.File
	stderr *markedPipe

	mu     sync.Mutex
	ready  sync.Cond
	queue  []byte // lines for its standard input
	closed bool
	last   []string // the end of its standard error
}

// hearer is told what a process prints, and at last why it ended.
type hearer struct {
	stdout func(line []byte) // may keep the line
	stderr func(line []byte)
	log    io.Writer       // gets standard error byte for byte
	ended  func(why error) // after everything it has printed; nil for exit code 0
}

// run starts the program.
func run(program []string, env []string, h hearer) (*process, error) {
	p := &process{cmd: exec.Command(program[0], program[1:]...)}
	p.ready.L = &p.mu
	p.cmd.Env = env
	var files [3]struct{ ours, its *os.File }
	closeAll := func() {
		for _, f := range files {
			_, _ = f.ours.Close(), f.its.Close()
		}
	}
	for i := range files {
		read, write, err := os.Pipe()
		if err != nil {
			closeAll()
			return nil, err
		}
		files[i].ours, files[i].its = read, write
	}
	files[0].ours, files[0].its = files[0].its, files[0].ours
	p.cmd.Stdin = files[0].its
	p.cmd.Stdout = files[1].its
	p.cmd.Stderr = files[2].its
	p.group.prepare(p.cmd)
	if err := p.cmd.Start(); err != nil {
		closeAll()
		return nil, err
	}
	p.group.started(p.cmd)
	_, _ = files[0].its.Close(), files[1].its.Close()
	p.stderr = newMarkedPipe(files[2].ours, files[2].its)
	p.stdin = files[0].ours
	go p.write()
	var reading sync.WaitGroup
	reading.Go(func() { read(files[1].ours, func(line []byte) { h.stdout(append([]byte(nil), line...)) }) })
	reading.Go(func() {
		defer p.stderr.end()
		read(io.TeeReader(p.stderr, h.log), func(line []byte) {
			p.remember(line)
			h.stderr(line)
		})
	})
	go func() {
		err := p.cmd.Wait()
		p.group.kill() // its children
		_ = files[2].its.Close()
		for _, f := range files[1:] {
			_ = f.ours.SetReadDeadline(time.Now().Add(lingering)) // a child in a group of its own may hold the other end
		}
		reading.Wait()
		p.close()
		_, _ = files[1].ours.Close(), files[2].ours.Close()
		h.ended(err)
	}()
	return p, nil
}

// read calls take for each whole line. What follows the last end of a line is no line: the process was killed while it wrote.
func read(from io.Reader, take func(line []byte)) {
	lines := bufio.NewReaderSize(from, 64<<10)
	var long []byte
	for {
		part, err := lines.ReadSlice('\n')
		if errors.Is(err, bufio.ErrBufferFull) {
			if len(long) < longestLine {
				long = append(long, part...)
			}
			continue
		}
		if err != nil {
			return
		}
		if long != nil {
			part, long = append(long, part...), nil
		}
		part = part[:len(part)-1]
		if n := len(part); n > 0 && part[n-1] == '\r' {
			part = part[:n-1]
		}
		take(part)
	}
}

// send puts a line into the queue for its standard input. A process that reads slowly delays nobody else.
func (p *process) send(line []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.closed {
		p.queue = append(append(p.queue, line...), '\n')
		p.ready.Signal()
	}
}

func (p *process) write() {
	var lines []byte
	for {
		p.mu.Lock()
		for len(p.queue) == 0 && !p.closed {
			p.ready.Wait()
		}
		if p.closed {
			p.mu.Unlock()
			return
		}
		lines, p.queue = p.queue, lines[:0]
		p.mu.Unlock()
		for line := range bytes.Lines(lines) {
			if _, err := p.stdin.Write(line); err != nil {
				return // it has ended, or closed its standard input
			}
			// A program that waits with select, and then reads one line through a buffer, does not see a second one that came with it before a
			// third comes. It would be late for ever after, so it gets one at a time, as far as that goes.
			for wait := 20 * time.Microsecond; wait < time.Millisecond && unread(p.stdin) > 0; wait *= 2 {
				time.Sleep(wait)
			}
		}
	}
}

func (p *process) close() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.closed {
		p.closed = true
		p.ready.Signal()
		_ = p.stdin.Close()
	}
}

func (p *process) remember(line []byte) {
	const most = 500
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.last) == lastLines {
		p.last = append(p.last[:0], p.last[1:]...)
	}
	p.last = append(p.last, string(line[:min(len(line), most)]))
}

// lastWords is how programs begin to say why they end: Go, Rust, Java. Others, as Python, say it in their last line.
var lastWords = regexp.MustCompile(`^(panic: |fatal error: |thread '.*' (\(\d+\) )?panicked at |Exception in thread )`)

// said is what it printed on standard error of its end, to be put behind an error.
func (p *process) said() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.last) == 0 {
		return "Its standard error was empty."
	}
	told := p.last[max(0, len(p.last)-toldLines):]
	if at := slices.IndexFunc(p.last, lastWords.MatchString); at >= 0 {
		told = p.last[at:min(len(p.last), at+toldLines)]
	}
	return fmt.Sprintf("Last lines of its standard error:\n  %s", strings.Join(told, "\n  "))
}

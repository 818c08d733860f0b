package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"raftplayground/internal/store/records"
	"raftplayground/replicas/jetstream"
)

// lossCheckEvery is how often a replica asks whether the records are lost, or are back.
const lossCheckEvery = time.Second

const dataLossCure = "restore the last backup with `playground data restore -cluster URLS FILE`; " +
	"to start without the data, see docs/operating/scaling.md"

// watchStorage closes lost when NATS has lost data, which may have happened before this replica started. Once the records are there
// again, it calls stop with a jetstream.ErrDataLost, because what the replica remembers about owners and journals is wrong by then.
func watchStorage(
	ctx context.Context, stop context.CancelCauseFunc, replica *jetstream.Replica, store *records.Store, log *slog.Logger,
) (lost <-chan struct{}) {
	serving, stopServing := context.WithCancelCause(context.Background())
	checkRecords := func() error {
		err := store.CheckLoss(ctx)
		if errors.Is(err, records.ErrLost) {
			stopServing(fmt.Errorf("%w: the stream of records was replaced", jetstream.ErrDataLost))
			return nil
		}
		return err
	}
	for err := checkRecords(); err != nil && pause(ctx); err = checkRecords() { // the first request must not reach lost storage
		log.Warn("waiting for NATS JetStream", "error", err)
	}
	go func() {
		for serving.Err() == nil && pause(ctx) {
			_ = checkRecords() // an outage is no loss
		}
	}()
	go func() {
		if err := replica.WaitForLoss(ctx); err != nil {
			stopServing(err)
		}
	}()
	context.AfterFunc(serving, func() {
		loss := context.Cause(serving)
		log.Error("answering 503 until NATS has the assignments and saved progress", "error", loss, "cure", dataLossCure)
		for store.ReportLoss(ctx) != nil {
			if !pause(ctx) {
				return
			}
		}
		log.Warn("NATS has data again; exiting, because this replica must start over", "cure", "start it again, unless a supervisor does")
		stop(loss)
	})
	return serving.Done()
}

// pause waits until the next check is due. It returns false if ctx ends first.
func pause(ctx context.Context) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(lossCheckEvery):
		return true
	}
}

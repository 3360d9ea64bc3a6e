package cache

import "context"

const MaxUnclean = maxUnclean

var BootID = bootID

func (d *DB) StopWiper(ctx context.Context) { d.wiper.Stop(ctx) }

// Abandon closes the file as the end of a killed process does: without syncing it or marking it as closed.
func (d *DB) Abandon() error {
	defer d.dec.Close()
	return d.bolt.Close()
}

package postgres

import (
	"context"
	"net"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/cenkalti/backoff/v7"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	maxConns        = 6                     // pool size; most connections write during catch-up
	maxConnIdle     = 5 * time.Minute       // idle connections are closed, because firewalls drop them
	connectTimeout  = 10 * time.Second      // per server
	firstRetryDelay = 50 * time.Millisecond // delay after a single broken connection
	minBackoff      = 500 * time.Millisecond
	maxBackoff      = 30 * time.Second // between two attempts
)

// targetDB is the connection pool and write state of the configured database. It is replaced when the setting
// changes.
type targetDB struct {
	name string // user and address for display; never a password
	dsn  string
	pool *pgxpool.Pool
	// guard keeps the pool from repeating a refused password.
	guard *passwordGuard
	// cluster is the ID of this cluster.
	cluster string
	// types lists the document types. It is nil while a connection is only tested.
	types    func(context.Context) ([]doc.Type, error)
	payments doc.PaymentPolicy

	mu         sync.Mutex
	session    context.Context // cancelled when copying must restart from the log position stored in the database
	endSession context.CancelFunc
	closed     bool                        // closed permanently
	written    record.Position             // last position written by this node
	seen       record.Position             // last position seen in the database
	delays     *backoff.ExponentialBackOff // nil unless the last attempt failed
	next       time.Time                   // time of the next attempt
	last       attemptResult
	isWriter   bool     // this node is the one that copies documents to the database
	views      struct { // last attempt to create the document type views
		digest string
		at     time.Time
		err    error
	}
	needsReconcile bool // the copy may hold rows from another log history or an old backup
}

// attemptResult is the outcome of the latest attempt to write documents to PostgreSQL, or to read the log position
// stored there.
type attemptResult struct {
	err error
	at  time.Time
	// positionQuery is true if the attempt was a read of the log position.
	positionQuery bool
}

// newTargetDB parses a connection string and creates a pool. It does not connect.
func newTargetDB(dsn, cluster string) (*targetDB, error) {
	cfg, err := pgxpool.ParseConfig(strings.TrimSpace(dsn))
	if err != nil { // the error text may contain the password
		return nil, doc.Errorf(doc.Invalid, "invalid database address: use the form postgres://USER:PASSWORD@HOST:5432/DATABASE, with %%40 for an @ in the password; any files it refers to must exist on every node")
	}
	c := cfg.ConnConfig
	cfg.MaxConns, cfg.MinConns, cfg.MinIdleConns, cfg.MaxConnIdleTime = maxConns, 0, 0, maxConnIdle
	if c.ConnectTimeout == 0 || c.ConnectTimeout > connectTimeout {
		c.ConnectTimeout = connectTimeout
	}
	if c.DefaultQueryExecMode == pgx.QueryExecModeCacheStatement {
		c.DefaultQueryExecMode = pgx.QueryExecModeCacheDescribe // avoids named prepared statements, which poolers may not support
	}
	if err := normaliseOptions(&c.Config); err != nil {
		return nil, err
	}
	applyOutboundPolicy(cfg)
	guard := &passwordGuard{}
	cfg.BeforeConnect, c.Tracer = guard.beforeConnect, guard
	pool, err := pgxpool.NewWithConfig(context.Background(), cfg)
	if err != nil {
		return nil, doc.Errorf(doc.Invalid, "this database address cannot be used")
	}
	p := &targetDB{name: displayAddress(c), dsn: dsn, pool: pool, guard: guard, cluster: cluster}
	p.session, p.endSession = context.WithCancel(context.Background())
	return p, nil
}

// displayAddress formats a connection as user@host:port/database, listing all hosts.
func displayAddress(c *pgx.ConnConfig) string {
	hosts := []string{}
	add := func(host string, port uint16) {
		at := host
		if !strings.HasPrefix(host, "/") {
			at = net.JoinHostPort(host, strconv.Itoa(int(port)))
		}
		if len(hosts) == 0 || hosts[len(hosts)-1] != at { // a host appears twice, with and without TLS
			hosts = append(hosts, at)
		}
	}
	add(c.Host, c.Port)
	for _, f := range c.Fallbacks {
		add(f.Host, f.Port)
	}
	return c.User + "@" + strings.Join(hosts, ",") + "/" + c.Database
}

// close cancels all work on the database and waits for the connections to close.
func (p *targetDB) close() {
	p.mu.Lock()
	p.closed = true
	p.endSession()
	p.mu.Unlock()
	p.pool.Close()
}

// restartSession cancels the work in progress on the database, so that replication re-reads the stored log
// position and resumes from there.
func (p *targetDB) restartSession() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.endSession(); !p.closed {
		p.session, p.endSession = context.WithCancel(context.Background())
	}
	p.written = record.Position{}
}

// sessionContext returns a child of ctx that is also cancelled when replication to this database is restarted or
// stopped, and a function that releases it.
func (p *targetDB) sessionContext(ctx context.Context) (context.Context, func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	ctx, cancel := context.WithCancel(ctx)
	stop := context.AfterFunc(p.session, cancel)
	return ctx, func() { stop(); cancel() }
}

// waitBackoff waits until the backoff from earlier failures has elapsed.
func (p *targetDB) waitBackoff(ctx context.Context) error {
	p.mu.Lock()
	wait := time.Until(p.next)
	p.mu.Unlock()
	if wait > 0 && !background.Sleep(ctx, wait) {
		return context.Cause(ctx)
	}
	return nil
}

// recordAttempt records the outcome of a database operation and updates the delay before the next retry. err is
// the operation's error, or nil. isPositionQuery is true if the operation read the stored log position, and false
// if it wrote documents. It returns err with a message suitable for users.
func (p *targetDB) recordAttempt(err error, isPositionQuery bool) error {
	err = p.classifyError(err)
	k, known := errorKindOf(err)
	if k == kindReadOnly && known {
		p.pool.Reset() // its connections point at a server that is no longer the primary
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.isWriter = p.isWriter || isPositionQuery
	if err == nil && isPositionQuery && !p.last.positionQuery {
		if k, known := errorKindOf(p.last.err); known && k == kindUnavailable {
			p.delays = nil // reachable again: a growing backoff would stall the copy
		}
		return nil // a successful read says nothing about writes
	}
	p.last = attemptResult{err, time.Now(), isPositionQuery}
	if !known || k == kindBadData {
		p.delays, p.next = nil, time.Time{}
		return err
	}
	wait := firstRetryDelay // after one broken connection, the next may work
	if p.delays == nil {
		p.delays = &backoff.ExponentialBackOff{InitialInterval: minBackoff, MaxInterval: maxBackoff, Multiplier: 2}
	} else {
		wait = p.delays.NextBackOff()
	}
	p.next = time.Now().Add(wait)
	return err
}

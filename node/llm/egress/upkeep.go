package egress

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/budget"
)

const (
	upkeepPeriod = 10 * time.Second
	sweepPeriod  = time.Hour
	closeTimeout = 2 * time.Second

	spendingReportPeriod = 2 * time.Second
)

// upkeep runs the gate's periodic maintenance. On the node with the leader task it also starts the next budget day
// and deletes expired request bodies.
func (g *Gate) upkeep(ctx context.Context) {
	g.reportStatus()
	if g.cfg.Duty == nil {
		return
	}
	leaderCtx, done, isLeader := g.cfg.Duty(ctx)
	defer done()
	if !isLeader {
		return
	}
	err := errors.Join(g.cfg.Purse.StartNextDay(leaderCtx), g.encryptStoredProxy(leaderCtx))
	if time.Since(g.swept) > sweepPeriod {
		g.swept = time.Now()
		err = errors.Join(err, g.sweep(leaderCtx))
	}
	if err != nil && ctx.Err() == nil {
		g.cfg.Logger.Warn("LLM gate maintenance failed", "error", err)
	}
}

// reportSpending publishes this node's spending. After a failure, the next call tries again.
func (g *Gate) reportSpending(ctx context.Context) {
	if err := g.cfg.Purse.ReportSpending(ctx); err != nil {
		g.cfg.Logger.Debug("cannot report LLM spending to other nodes", "error", err)
	}
}

// Close cancels the requests in flight, stops the background work and returns this node's unspent allowance.
func (g *Gate) Close() {
	g.cancelAll()
	g.work.Stop()
	ctx, cancel := context.WithTimeout(context.Background(), closeTimeout)
	defer cancel()
	g.ledger.PublishEnd(ctx)
	if err := g.cfg.Purse.ReleaseUnspent(ctx); err != nil {
		g.cfg.Logger.Info("cannot release this node's unspent budget; it is unavailable until the spending limits reset", "error", err)
	}
}

// Status returns the LLM settings, the emergency stop, the spending and any configuration warnings.
func (g *Gate) Status() (doc.LLMStatus, error) {
	s, err := g.settings.Get()
	if err != nil {
		return doc.LLMStatus{}, err
	}
	out := doc.LLMStatus{Settings: forClient(s), Stopped: g.settings.Stopped(), Keys: map[string]bool{}, Warnings: Warnings(s, time.Now()), Presets: presets}
	out.Warnings = append(out.Warnings, g.settings.deadRuleWarnings(s)...)
	for _, p := range s.Providers {
		hasKey := g.apiKey(p) != ""
		out.Keys[p.Name] = hasKey
		if p.LAN || !IsInUse(s, p) {
			continue
		}
		if !hasKey {
			out.Warnings = append(out.Warnings, fmt.Sprintf("there is no API key for %s: set it with recto llm models key %s", p.Name, p.Name))
		}
		rules := s.Policy.For(p.Name).Rules
		allowsImages := slices.ContainsFunc(rules, func(r doc.EgressRule) bool { return r.Allow == doc.CloudImage })
		if allowsImages && (!p.Abilities.Pictures || p.Pictures == nil) {
			out.Warnings = append(out.Warnings, fmt.Sprintf("%s receives no page images, although a rule allows them: choose images in recto llm setup", p.Name))
		}
		if len(rules) == 0 {
			out.Warnings = append(out.Warnings, fmt.Sprintf("%s is enabled, but no policy rule allows sending data: see recto llm policy", p.Name))
		}
	}
	if external := slices.IndexFunc(s.Providers, func(p doc.Provider) bool { return p.On && !p.LAN }); external >= 0 && !slices.ContainsFunc(s.Caps, budget.IsOverall) {
		out.Warnings = append(out.Warnings, fmt.Sprintf("%s is enabled, but no overall spending limit is set: recto llm limits month=10", s.Providers[external].Name))
	}
	if out.Caps, err = g.cfg.Purse.LimitUsage(s.Caps); err != nil {
		return out, err
	}
	if out.Spent, err = g.spending(time.Now()); err != nil { // the limits do not depend on these figures
		out.Warnings = append(out.Warnings, err.Error())
	}
	return out, nil
}

// reportStatus passes the gate's status text to Config.Report if the text has changed.
func (g *Gate) reportStatus() {
	if g.cfg.Report == nil {
		return
	}
	s, err := g.Status()
	if err != nil {
		g.cfg.Report(err.Error(), false)
		return
	}
	var enabled []string
	for _, p := range s.Settings.Providers {
		if IsInUse(s.Settings, p) {
			enabled = append(enabled, p.Name)
		}
	}
	text := strings.Join(enabled, ", ")
	if s.Stopped != nil {
		text = "stopped by " + s.Stopped.By + ": no LLM requests are sent"
	} else if len(enabled) > 0 && len(s.Warnings) > 0 {
		text += "; " + strings.Join(s.Warnings, "; ")
	}
	outage := ""
	if g.cfg.Trouble != nil && s.Stopped == nil {
		outage = g.cfg.Trouble()
	}
	if outage != "" {
		text = outage
	}
	g.mu.Lock()
	changed := g.reported != text
	g.reported = text
	g.mu.Unlock()
	if changed {
		g.cfg.Report(text, outage == "")
	}
}

// countSent updates the metrics for a request that was sent. Batch file requests are not counted.
func (g *Gate) countSent(s doc.EgressRequest, o doc.EgressOutcome) {
	if g.cfg.Metrics == nil || s.Source == batchFileSource || s.Source == doc.SourceModelList {
		return
	}
	outcome := "answered"
	if o.Error != "" {
		outcome = "failed"
	}
	g.cfg.Metrics.CountLLMRequest(s.Provider, outcome, o.Cost.TokensIn, o.Cost.TokensOut, o.Cost.Micros)
	if s.Step > 0 && !s.Trial {
		g.cfg.Metrics.CountLLMStep(s.Step, s.Provider, outcome, o.Cost.Micros)
	}
}

// countRefused updates the metrics, by reason, if err is a refusal by the gate.
func (g *Gate) countRefused(provider string, err error) {
	if detail := doc.DetailOf(err); g.cfg.Metrics != nil && doc.CodeOf(err) == doc.Forbidden && detail != "" {
		g.cfg.Metrics.CountLLMRequest(provider, "refused_"+strings.TrimPrefix(detail, "cloud_"), 0, 0, 0)
	}
}

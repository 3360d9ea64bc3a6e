package ui

import (
	"slices"
	"testing"
)

func exampleDashboard() *Dashboard {
	figure := Figure{Measurement: Measurement{0.5, true}, Unit: UnitShare, Trend: []TrendPoint{{Day: "2026-11-23"}, {HoursAgo: 2}, {}}}
	return &Dashboard{
		From: "2026-11-17", Days: 7, UsesModels: true, Succeeded: 1, Failed: 1, Success: figure, Backlog: CountFigure(3),
		Costs: &Costs{Currency: "EUR", Today: 100, Month: 1_000_000, Limit: 1_000_000, Reached: true},
		Cluster: &ClusterFigures{
			Nodes: []NodeState{{"cellar", true, true}, {"attic", true, false}, {Name: "shed"}}, RemoteWorkers: 2,
			LLMBacklog: CountFigure(1), LLMDeferred: 1, BackupSchedules: 1, BackupAge: Figure{Measurement: Measurement{90, true}, Unit: UnitSeconds},
		},
	}
}

func TestTrendBars(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		values []float64
		want   []int
	}{
		{[]float64{0, 1, 300, 1000}, []int{0, 5, 30, 100}},
		{[]float64{0.25, 0.5}, []int{25, 50}}, // shares
	} {
		var f Figure
		for _, v := range c.values {
			f.Trend = append(f.Trend, TrendPoint{Measurement: Measurement{v, true}})
		}
		var got []int
		for _, bar := range f.Bars() {
			got = append(got, bar.Height)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%v has the heights %v, want %v", c.values, got, c.want)
		}
	}
}

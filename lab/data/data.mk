# The labelled data sets; see docs/develop/data.md. Package lab/datasets locates them for Go.

override RECTO_DATA := $(or $(RECTO_DATA),$(CACHE)/data)
export RECTO_DATA

# need-data SET...: a recipe line that fails unless RECTO_DATA has all of these sets.
need-data = @. lab/data/sets.sh && need_sets $(1)

SETS ?=
.PHONY: data
data: ## Download the public data sets to .cache/data; SETS="a b" chooses some
	@$(GO) run ./lab/data $(foreach set,$(SETS),$(call quote,$(set)))

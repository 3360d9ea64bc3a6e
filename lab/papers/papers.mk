# The generated documents and test cases that lab/rules uses in addition to the development data. Each set is generated once.
# Of the six halves, b, d and f are processed without company details and suppliers.
PRINTED := $(CACHE)/papers
HALVES  := a b c d e f
CASES   ?= $(RECTO_DATA)/../cases
PRINT   := /usr/bin/python3 -B lab/papers
FONTS   := liberation crosextra-carlito crosextra-caladea lato open-sans roboto-unhinted inter ebgaramond lmodern cantarell courier-prime \
	karla ocr-b texgyre vollkorn 3270 comic-neue cabin dancingscript dosis inconsolata oxygen jura klee linuxlibertine play quattrocento \
	sil-gentiumplus urw-base35

.PHONY: papers print-deps
papers: $(addprefix $(PRINTED)/,$(HALVES) aged traps $(shell test -f $(call quote,$(CASES)/cases.jsonl) && echo cases)) ## Generate labelled documents in .cache/papers

print-deps:
	$(call debian,chromium poppler-utils python3-jinja2 python3-numpy python3-pil python3-segno $(addprefix fonts-,$(FONTS)))

# A set gets its final name only when it is complete.
define print
	$(REMOVE) $@.part && mkdir -p $@.part && $(PRINT)/$(1) && mv $@.part $@
endef

$(addprefix $(PRINTED)/,$(HALVES)): | print-deps
	$(call print,others.py $@.part --half $(@F) --count 100 $(if $(filter b d f,$(@F)),&& $(REMOVE) $@.part/site.json $@.part/suppliers.csv))
$(PRINTED)/aged: | print-deps
	$(call print,make.py $@.part 1 66 && $(REMOVE) $@.part/aside)
$(PRINTED)/traps: | print-deps
	$(call print,traps.py $@.part 1)
$(PRINTED)/cases:
	$(call print,cases.py $(call quote,$(CASES)) $@.part)

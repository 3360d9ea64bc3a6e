# veraPDF validates PDF/A in the tests of node/export/rendition. Its version is in pom.xml.

VERAPDF_POM := node/export/rendition/testdata/verapdf/pom.xml

.PHONY: verapdf
verapdf: $(CACHE)/verapdf/pom.xml

$(CACHE)/verapdf/pom.xml: $(VERAPDF_POM)
	$(call require,java maven)
	@echo "installing veraPDF in .cache for the tests"
	@$(REMOVE) $(@D)
	@mvn --quiet --batch-mode --strict-checksums --file $< dependency:copy-dependencies -DoutputDirectory="$$PWD/$(@D)"
	@cp $< $@

# The manual's screenshots.

# The web interface uses the system's font. For the screenshots, testdata/fonts.conf gives the browser the same font on
# every machine. Debian's package is unpacked and not installed, so that other programs are unaffected.
INTER := $(CACHE)/fonts-inter
$(INTER)/ready:
	$(REMOVE) $(INTER)
	mkdir -p $(INTER) && cd $(INTER) && \
		{ apt-get download -qq fonts-inter || { apt-get update -qq && apt-get download -qq fonts-inter; }; } && dpkg -x fonts-inter_*.deb .
	@touch $@

.PHONY: screenshots
screenshots: build $(INTER)/ready ## Renew docs/images by following the guides in a browser (needs Debian and Chromium)
	FONTCONFIG_FILE="$$PWD/node/e2e/testdata/fonts.conf" RECTO_MANUAL_IMAGES="$$PWD/docs/images" RECTO_SUITE=all $(TEST_ENV) \
		$(GO) test $(TEST_FLAGS) -run '^TestScreenshots$$' ./node/e2e

# axe-core (MPL-2.0), only for the accessibility test, which loads it into the browser. It is never linked or shipped.
AXE_VERSION := 4.14.2
AXE_SHA256  := e371a5d1ea99627ab4c1a55c4bcea983e309887f5e86d91472c28a56c84f4d5c
AXE_DIR     := $(CACHE)/axe/$(AXE_VERSION)

.PHONY: axe
axe: $(AXE_DIR)/axe.min.js
	@ln -sfn $(AXE_VERSION)/axe.min.js $(dir $(AXE_DIR))axe.min.js

$(AXE_DIR)/axe.min.js: | npm
	@echo "installing axe-core $(AXE_VERSION) in .cache for the tests"
	@mkdir -p $(@D)
	@cd $(@D) && npm pack --loglevel=error axe-core@$(AXE_VERSION) >/dev/null
	@cd $(@D) && echo '$(AXE_SHA256)  axe-core-$(AXE_VERSION).tgz' | sha256sum --check --quiet
	@tar -xzf $(@D)/axe-core-$(AXE_VERSION).tgz -C $(@D) --strip-components=1 package/axe.min.js package/LICENSE

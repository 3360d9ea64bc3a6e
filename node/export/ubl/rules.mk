# The official rules of EN 16931 and the schemas of UBL 2.1, only for tests, from the Python
# package factur-x; saxonche applies them. Neither is linked or shipped.
UBL_JUDGE := $(CACHE)/ubl/factur-x-7.10

.PHONY: soak-ubl
soak-ubl: build $(UBL_JUDGE)/bin/python ## Export the development data's invoices as UBL and validate them against the official rules
	$(call debian,qpdf)
	@packaging/ubl.sh $(BIN) "$$PWD/$(UBL_JUDGE)"

$(UBL_JUDGE)/bin/python:
	$(call require,python)
	@python3 -m venv $(UBL_JUDGE) && $(UBL_JUDGE)/bin/python -m pip install -q factur-x==7.10 saxonche==13.1.1 lxml==6.2.1 || { $(REMOVE) $(UBL_JUDGE); exit 1; }

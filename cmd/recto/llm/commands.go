// Package llm implements the commands that configure language models and show the requests sent to them.
package llm

import "github.com/recto-edge/recto/cmd/recto/cli"

// LLM is "recto cloud".
var LLM = cli.Command{Name: "cloud", Args: "[ls | add NAME | key NAME | test NAME | on NAME | off NAME | policy … | caps … | stop | resume]", Summary: "set up language models: which to ask, what may be sent, spending limits", Run: runCloud}

// Egress is "recto egress".
var Egress = cli.Command{Name: "egress", Args: "[ls [DOCUMENT] | show ENTRY | check | preview DOCUMENT]", Summary: "show or preview the data sent to language models", Run: runEgress}

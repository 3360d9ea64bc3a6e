package config

// This file keeps misleading public names working beside the preferred ones.

// LLM is the preferred name of [Cloud].
type LLM = Cloud

// Organisation is the preferred name of [Site].
type Organisation = Site

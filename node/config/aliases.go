package config

// This file keeps former public names working.

// Cloud is the former name of [LLM].
//
// Deprecated: Use [LLM].
type Cloud = LLM

// Site is the former name of [Organisation].
//
// Deprecated: Use [Organisation].
type Site = Organisation

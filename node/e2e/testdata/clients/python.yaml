# Formatting the generated code would take longer than generating it.
post_hooks: []

package health

import "github.com/recto-edge/recto/node/doc"

// checkRetirements reports each model that has to be replaced.
func (l *problemList) checkRetirements(models []doc.Provider) {
	for _, p := range models {
		format, args := "The model %s is retired as of %s: replace it with recto llm setup.", []any{p.Name, p.Ends}
		if p.Successor != "" {
			format = "The model %s is retired as of %s: set up its successor with recto llm setup --model %s."
			args = append(args, p.Successor)
		}
		l.add(Connections, Warning, "model_retiring", nil, format, args...).ID += p.Name
	}
}

package exports

// exportMediaTypes lists the content types of export files, for the OpenAPI document.
const exportMediaTypes = "text/csv, application/jsonl, application/vnd.apache.parquet, " +
	"application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"

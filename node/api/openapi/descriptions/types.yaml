title: Document types and models

tags:
  types: Document types, their extraction models and accuracy targets.

operations:
  DELETE /api/v1/types/{type}: Deleting a type that replaced a shipped type restores the shipped one. An unchanged shipped type cannot be deleted, nor can a type that a stored document or a setting still names.
  GET /api/v1/types/{type}: The response can be saved unchanged on another installation. It has review and targets if your access scope includes the type.
  PUT /api/v1/types/{type}: If rules, due_within, identified_by, review or targets is absent, the type keeps that setting. Changing review or targets also needs the permission models.write.
  POST /api/v1/types/{type}/diff: Checks the body as saving does, and lists what saving would change. Nothing is stored.
  POST /api/v1/types/{type}/disable: No new document gets the type. One that looks like it becomes generic, and waits for review. Existing documents remain. The type generic cannot be switched off.
  POST /api/v1/types/{type}/enable: Documents that wait as generic are reprocessed.
  PUT /api/v1/types/{type}/schema: The body is a JSON Schema of an object, up to 1 MB. Its properties become fields, and an array of objects becomes a table. A type that resembles another one, such as the invoice, gets on_request unless detect is true. Waiting documents of this type, of no type, or with its heading are reprocessed.
  GET /api/v1/types/{type}/layouts: The list is empty for a type whose layouts belong to suppliers, such as invoice.
  DELETE /api/v1/types/{type}/layouts/{layout}: The reviews and the model's answers for the layout's documents no longer teach. The documents are unchanged, and later ones teach the layout again.
  POST /api/v1/documents/{id}/free-areas: Applies to all documents in this document's layout. A hold or a layout reason of the document must offer the area, and your access scope must include its type. Stamps and warning words in the area still hold a document, but other notices do not. Documents that wait only for the area are reprocessed. Repeating the request returns the earlier choice.
  DELETE /api/v1/documents/{id}/free-areas/{area}: The document is any document of the layout, such as the one whose ID the list of layouts gives. Documents that have finished are unchanged.
  GET /api/v1/types/{type}/changes: Newest first.
  POST /api/v1/types/{type}/dry-run: Extracts existing documents with the draft definition and compares the results. Nothing is stored.
  POST /api/v1/types/{type}/check: Compares an edited definition with the stored documents. Nothing is stored. To keep the values of renamed fields, name them in renamed, and save the definition in the response.
  GET /api/v1/types/{type}/update: An update has finished when running is false and in_progress is 0.
  POST /api/v1/types/{type}/update: Applies the current definition to stored documents, in the background. This can cause LLM requests. Unless discard is true, the status is 409 if documents have values of removed fields or columns.
  POST /api/v1/types/{type}/train: Trains on all reviewed documents of the type, in the background. The list of models shows the progress.
  GET /api/v1/types/{type}/targets/curve: Shows, for recent documents, how many would be processed without review at other accuracy targets and with each review setting.

parameters:
  /api/v1/types/{type}/layouts/{layout}: ID of the layout, as in the list of the type's layouts.
  /api/v1/documents/{id}/free-areas/{area}: ID of the area, as in the layout's free_areas.

schemas:
  learning.TypeLayoutList:
    description: The layouts that a document type has learned.
    properties:
      layouts: The layouts, most recently taught first.
      incomplete: True while the node is still loading the statistics after its start.
  learning.TypeLayout:
    description: A layout learned from reviews or from a language model's answers. Only documents within your access scope are counted.
    properties:
      id: ID of the document that taught the layout last. The ID of any document that taught it identifies the layout. If your access scope hides all of those, this is the latest document that the layout read.
      name: File name of that document.
      documents: Number of documents that taught the layout.
      reviewed: How many of these documents were reviewed.
      processed: Number of documents in this layout, among the latest 20,000 of the type. Results of releases up to 0.12.0 do not count.
      read_alone: How many of the processed documents the layout read without a request.
      audits: How many of the processed documents were sent to the LLM only to check the layout.
      audits_agreed: In how many audits the LLM read the same as the layout.
      last_sent: The latest document that the layout could not read alone, with the reasons. Audits do not count.
      last_failed_audit: The latest audit in which the LLM disagreed with the layout.
      to_reprocess: IDs of the unapproved documents that the layout read between an audit that disagreed and the audit before it, newest first. Reprocessing sends them to the LLM.
      free_areas: The areas in which a person has allowed the text to vary, oldest first.
      changing_areas: Up to five other areas whose text has caused the most LLM requests and reviews, the most first.
  learning.FreeAreaRequest:
    description: The area in which text may vary.
    properties:
      area: ID of an area that a hold or a layout reason of the document offers.
  doc.TextArea:
    description: A place between the fixed texts of a learned layout.
    properties:
      id: ID of the area. It is the same in all documents of the layout, and reveals no text.
      page: Number of the page that shows the area in the document.
      box: Where the area is on that page, as x0, y0, x1, y1 in pixels.
  doc.FreeArea:
    description: An area of a learned layout in which a person has allowed the text to vary.
    properties:
      document: ID of the document on which the choice was made. Absent if it was erased, or lies outside your access scope.
      by: The user or API key that made the choice.
      at: Time of the choice.
  doc.ChangingArea:
    description: An area of a learned layout whose text has changed, and that is not free to vary.
    properties:
      document: ID of the latest document that offers the area.
      requests: Number of documents that were sent to the LLM with a change in the area.
      reviews: Number of documents that were held for review with a change in the area.
  learning.LayoutDocument:
    description: A document that its layout did not read alone.
    properties:
      id: ID of the document.
      name: File name of the document.
      received_at: Time at which the document was received.
      layout: How the document was read, and why.
  doc.Type:
    description: "A document type: the fields to extract and the checks to apply."
    properties:
      name: "Name of the type: lower-case letters, digits and underscores, starting with a letter."
      title: Display name.
      keywords: Words that indicate this type during classification.
      fields: The fields to extract.
      needed: "Names of the fields that must be accepted for automatic approval. Default: all fields."
      checks: Cross-checks between fields, such as net+tax=gross.
      on_request: If true, the type is never detected. A document gets it only if its sender or a reviewer chooses it.
      always_ask: If true, every document of a user's type is sent to the LLM, even if its layout is learned.
      kind: Whether the documents are read and checked as invoices. If it is omitted, a user's type keeps its stored kind. A type without a kind is an invoice if it has both a field with the hint payable and an amount or IBAN.
      instructions: Text of up to 4,000 characters that the LLM receives, unredacted, with every request for the values of this type. Importing a schema keeps it.
      places: Where stored documents print the values that no label finds, oldest first; at most 100. A click in the type editor adds a place. Importing a schema keeps them.
      open_keys: If true, key-value pairs that match no field are reported too.
      two_people_from: Total from which two people must approve a document, as a decimal such as 5000. Applies to every currency that two_people_from_by_currency does not list.
      two_people_from_by_currency: Totals from which two people must approve a document, as decimals by ISO 4217 currency code. If two_people_from is empty, a document in any other currency always needs two approvals.
      json_schema: The JSON Schema from which the type was imported. Saving the type adapts it to added, removed and retyped fields. If it is omitted, the stored schema is kept; null removes it.
      disabled: True if this built-in type is switched off. Saving a type does not change it.
      rules: The organisation's own conditions. A document that fails one waits for review.
      due_within: Time within which a document must be reviewed, such as 4h or 2d.
      identified_by: Fields that together identify a document. A second document with the same values waits as a duplicate.
  doc.Rule:
    description: A condition that the values of a document must meet.
    properties:
      check: An expression, such as start <= end.
      message: What a reviewer reads if the condition is not met.
  doc.TypeFile:
    description: Everything that defines a document type.
    properties:
      rules: The organisation's own conditions. If it is omitted, the stored rules are kept; an empty list removes them.
      due_within: Time within which a document must be reviewed, such as 4h or 2d. If it is omitted, the stored deadline is kept; an empty text removes it.
      review: Which documents wait for review. If it is omitted, the stored setting is kept.
      targets: The accuracy targets. If it is omitted, the stored targets are kept.
  doc.AccuracyTargets:
    description: The accuracy targets of a type.
    properties:
      default: The target of all fields that have none of their own.
      fields: Targets of single fields, by name.
  doc.TypeDiff:
    description: What saving a definition would change.
    properties:
      new: True if there is no type of this name yet.
      differences: The members that would change.
  doc.TypeDifference:
    description: A member of a type that would change. For a list, only the removed and the added elements are given.
    properties:
      path: The member, such as fields.total.required.
      stored: The current value, as JSON text. Absent if there is none.
      saved: The value after saving, as JSON text. Absent if there is none.
  doc.FieldPlace:
    description: Where a stored document prints the value of a field. Documents in the same layout get an unverified value from there.
    properties:
      field: Name of the field.
      document: ID of the document. The place has no effect once the document is erased.
      page: Page number, counting from 1.
      box: Left, top, right and bottom edge of the value, in the unit of the page's word boxes.
  doc.FieldSpec:
    description: The definition of one field of a document type.
    properties:
      name: Field name.
      title: Display name.
      type: One of text, name, address, money, number, percent, date, identifier, iban, vat_id, currency, country, email, phone, duration, choice, yes_no and table.
      labels: Words printed near the value, in any language. A leading ! marks a label to avoid.
      aliases: Other names of the field in labelled data sets and exports.
      required: True if a document that lacks this field must be reviewed.
      optional: True if a document may lack the field although the type lists it in needed.
      repeated: True if a document may have several values, such as the parties of a contract.
      hint: Predefined hint on where the value is printed or how to tell it from others.
      pattern: Regular expression (RE2) that the canonical value must match.
      columns: Columns of a table.
      description: What the value is, in words, for people and LLMs.
      pointer: JSON pointer of the field's property in the type's JSON Schema. The pointer of a column is relative to its row.
      json_schema: JSON Schema of one value of the field, derived from the type's JSON Schema.
      structured: True if the value is JSON text that matches json_schema, such as a dictionary or a list within a row.
  doc.TypeChange:
    description: An entry in the history of a document type.
    properties:
      digest: Digest of the definition.
      by: Who made the change.
      at: Time of the change.
      removed: True if the type was deleted or reset to the shipped one.
      type: The definition after the change.
  doctypes.TypeCheckRequest:
    description: An edited document type that has not been saved.
    properties:
      type: The edited definition.
      renamed: Maps the path of a removed field or column to the name of the added one that takes its values.
  doctypes.TypeCheck:
    description: The effect of an edited document type on stored values.
    properties:
      type: The definition to save, in which renamed fields keep their values.
      losses: The fields and columns that would lose values.
  doctypes.TypeUpdate:
    description: The documents that an earlier definition of their type has read.
    properties:
      documents: Number of documents to update.
      approved: How many of these documents reviewers have approved.
      requests: Estimated number of LLM requests.
      micros: Estimated cost, in millionths of the currency.
      currency: Currency of the cost.
      running: True while an update is queuing documents.
      in_progress: Number of further documents of the type that are being read or wait for an LLM.
      losses: The fields and columns that lose values in the update.
  typechange.Loss:
    description: A field or column whose stored values an edit of the type does not keep.
    properties:
      path: Former name, such as carrier or items.quantity.
      title: Former display name.
      removed: False if the field remains, but its new format may change the values or be unable to hold them.
      documents: Number of affected documents.
      approved: How many of these documents reviewers have approved.
      candidates: The added fields or columns to which the removed one may have been renamed.
  typechange.Candidate:
    description: An added field or column.
    properties:
      name: Name to use in renamed.
      title: Display name.
  doctypes.TrialRequest:
    description: A draft document type to test on existing documents.
    properties:
      type: The draft definition.
      like: "For a new type: name of the type whose documents are used."
      examples: IDs of documents for which every extracted value is returned.
  doc.TypeDryRun:
    description: The result of a dry run of a document type.
    properties:
      documents: Number of documents tested.
      of: Number of documents available.
      same: Number of documents with an unchanged result.
      better: Number of documents with a better result.
      worse: Number of documents with a worse result.
      different: Number of documents whose result changed, with no review to show which is right.
      changed: Documents whose result changed, the worst first.
      read: Full extraction of a few documents, examples first. Here the verdict is same for a value that was found, better for an accepted one and worse for a missing required one.
      through: Effect on straight-through processing. Absent for a new type.
  doc.AutomationImpact:
    description: How many recent documents would be processed without review, before and after a change to their type.
    properties:
      documents: Number of recent documents, at most 500.
      before: Number processed without review under the current definition.
      now: Number processed without review under the draft.
  doc.DryRunDocument:
    description: One document's result in a dry run.
    properties:
      id: Document ID.
      name: File name.
      verdict: One of same, better, worse and different.
      fields: The fields that differ.
  doc.DryRunField:
    description: A field's value before and after a change to the document type.
    properties:
      name: Field name.
      before: Value under the current definition. Empty if there is none.
      now: Value under the draft. Empty if there is none.
      label: Value that a reviewer confirmed; an empty string if the document has none.
      verdict: One of same, better, worse and different.
  doc.ModelList:
    description: The extraction models of a document type.
    properties:
      type: Name of the document type.
      live: Digest of the model in use, or rules if there is none.
      models: All models of the type.
      reviewed: Number of reviewed documents available for training.
      training: Status of background training.
      warning: Why the model in use is not the one that was chosen.
      labels: How reliably printed labels have led to confirmed values.
  doc.ModelInfo:
    description: An extraction model.
    properties:
      digest: The model as name@sha256:digest, or rules for no model.
      state: One of live (in use), previous (in use before), aside (trained here, not in use) and shipped (supplied with Recto, not in use).
      made_at: Time of training.
      documents: Number of training documents.
      vendors: Number of vendors among the training documents.
      labels: Number of training documents with a value, by field name.
      gain: Comparison with the model that was live at the time of training.
      why: Why the model is or is not live.
      chosen_by: The user or API key that made the model live. Absent if training did.
      erased: Number of training documents that have since been erased.
  doc.Gain:
    description: How much better a model is than another, on reviewed documents that neither was trained on.
    properties:
      against: The other model.
      documents: Number of documents compared.
      vendors: Number of vendors among the documents.
      fields: Number of values compared.
      right: Number of values that this model extracted correctly.
      right_before: Number of values that the other model extracted correctly.
      mean: Mean number of additional correct values per document.
      low: Lower end of the 90 % interval of the mean.
      high: Upper end of the 90 % interval of the mean.
  doc.Training:
    description: The status of background training for a document type.
    properties:
      state: One of idle, waiting and training.
      stage: "During training: reading, learning or comparing."
      done: Steps completed in this stage.
      of: Total steps in this stage.
      reviews: Number of documents reviewed since the last training.
      ended_at: End of the last training.
      error: Why the last training produced no model.
      left_out: Number of reviewed documents that the last training skipped because they had no readable page.
  doc.LabelUse:
    description: How often a printed label led to the confirmed value of its field.
    properties:
      field: Field name.
      label: Text of the label.
      learned: True if the label was learned from reviews rather than defined in the type.
      right: Number of documents on which the label led to the confirmed value.
      of: Number of documents on which the label led to any value.
  doc.Target:
    description: An accuracy target for accepted values.
    properties:
      precision: Minimum share of accepted values that must be correct, such as 0.99.
      delta: "Tolerated probability that the target is missed despite the evidence. Default: 0.1."
      min_groups: "Minimum number of vendors in the evidence. Default: 20."
      apart: If true, each field of a vendor counts as independent evidence. This needs fewer vendors but assumes more.
  doc.Targets:
    description: The accuracy targets and the review setting of a document type.
    properties:
      default: Target of all fields without their own.
      fields: Targets by field name.
      review: >-
        The chosen review setting: all reviews every document; uncertain, the default, reviews what is uncertain or changed; afterwards,
        for user-defined types, delivers documents with changed text at once and reviews them afterwards; never, for user-defined
        types, delivers results with the statuses of their values. If omitted, the setting is kept.
        A request with only this property keeps the accuracy targets.
  doc.ReviewModePreview:
    description: What each review setting would have done to the reviewed documents of a type.
    properties:
      documents: Number of reviewed documents considered, at most 100.
      modes: The settings that the type can have, the strictest first.
      deferred: Number of documents that were delivered unchecked and still await their review.
      max_deferred: Number of such documents from which changed documents wait for review again.
  doc.ReviewModeEffect:
    description: The effect of one review setting.
    properties:
      mode: The review setting.
      waiting: Number of documents that would have waited for review.
      through: Number of documents that would have finished with accepted values.
      deferred: Number of documents that would have finished with unverified values, to be reviewed afterwards or never.
      through_corrected: Number of the documents in through that a reviewer corrected or rejected.
      deferred_corrected: Number of the documents in deferred that a reviewer corrected or rejected.
  doc.PrecisionBound:
    description: A confidence threshold and the precision bound of the values that it accepts.
    properties:
      threshold: Confidence from which values are accepted. Above 1, none is.
      accepted: Number of samples at or above the threshold.
      wrong: Number of accepted samples that are wrong.
      groups: Number of vendors with an accepted sample.
      bound: Upper confidence bound of the error rate, from 0 to 1.
      coverage: Share of all samples that are accepted, from 0 to 1.
      holds: True if the evidence supports the target.
      missing: Minimum number of further vendors whose documents must be reviewed.
      why: Explanation for people.
  doc.Settled:
    description: The threshold in force and the evidence for it.
    properties:
      promise: The threshold and bound in force.
      held: Threshold and bound according to the documents held out when the live model was trained.
      site: Threshold and bound according to your organisation's reviews of the live model's results.
      samples: Number of samples from your organisation.
  doc.FieldTarget:
    description: An accuracy target and the thresholds that follow from it.
    properties:
      field: Field name. Empty for all fields without their own target.
      target: The accuracy target.
      new_vendors: Threshold for values that no confirmed document of the vendor supports.
      known_vendors: Threshold for values that a confirmed document of the vendor supports.
  doc.Reliability:
    description: How well confidence matches actual accuracy.
    properties:
      field: Field name. Empty for all fields together.
      samples: Number of samples.
      bins: The samples grouped by confidence.
      ece: "Expected calibration error: the mean distance between confidence and accuracy."
      noise: Calibration error that chance alone would cause.
      site: True if the samples are your organisation's reviews; false if they were held out during training.
  doc.Bin:
    description: One column of a reliability diagram.
    properties:
      from: Lower end of the confidence range.
      to: Upper end of the confidence range.
      "n": Number of samples.
      score: Mean confidence of the samples.
      right: Share of the samples that are correct, from 0 to 1.
      margin: Standard error of that share, assuming that the confidences are true.
  doc.TargetReport:
    description: The accuracy targets of a document type and their consequences.
    properties:
      type: Name of the document type.
      model: Digest of the live model.
      targets: The accuracy targets.
      promises: One entry for all fields together, then one for each field with its own target.
      reliability: Calibration of the confidences.
      review: The review setting in force.
  doc.TargetCurve:
    description: The effect of other accuracy targets on recent documents.
    properties:
      type: Name of the document type.
      precision: The current target.
      documents: Number of recent documents considered, at most 500.
      values: Number of their values that are required for automatic approval.
      steps: The alternatives, from the loosest to the strictest.
      review: The effect of each review setting.
  doc.TargetStep:
    description: The effect of one accuracy target.
    properties:
      precision: Minimum share of accepted values that must be correct.
      through: Number of documents that would have been processed without review.
      looks: Number of required values that a person would have had to check.
      accepted: Number of reviewed values that would have been accepted.
      wrong: Number of those values that are wrong.
      holds: True if the evidence supports this target for new vendors.
      missing: Minimum number of further vendors whose documents must be reviewed.
  documents.CompareRequest:
    description: The models to compare.
    properties:
      models: Each a digest, live, shipped or rules.
  doc.Comparison:
    description: One document as extracted by several models.
    properties:
      id: Document ID.
      type: Name of the document type.
      models: Digests of the models, in the order of the request.
      fields: The values by field.
  doc.ComparedField:
    description: One field as extracted by several models.
    properties:
      name: Field name.
      label: Value that a reviewer confirmed; an empty string if the document has none.
      values: One entry per model.
  doc.Answer:
    description: The value that one model extracted.
    properties:
      value: Value in canonical form. Empty if none was found.
      confidence: Confidence in the value, from 0 to 1.
      accepted: True if the value would be accepted.

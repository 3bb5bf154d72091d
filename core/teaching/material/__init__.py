"""*Your material*: an instructor's drafts of labs, drills and demos, and the editor for them."""

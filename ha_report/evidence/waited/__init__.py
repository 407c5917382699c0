"""What a slow operation or a silent node waited for: by the recorder, or as far as the logs show."""

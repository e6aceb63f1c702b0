# The texts of a chat.

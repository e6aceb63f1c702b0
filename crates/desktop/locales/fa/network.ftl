# Routes and network problems. Translated by a language model.

settings-way-none = هیچ مسیری مجاز نیست
settings-relay-private-address = روی یک شبکه محلی است که Tor به آن راه ندارد. به آن شبکه اعتماد کنید، یا رله‌ای روی اینترنت به کار ببرید.

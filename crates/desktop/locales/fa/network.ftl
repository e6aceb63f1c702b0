# Routes and network problems. Translated by a language model.

settings-way-none = هیچ مسیری مجاز نیست
settings-relay-private-address = روی یک شبکه محلی است که Tor به آن راه ندارد. به آن شبکه اعتماد کنید، یا رله‌ای روی اینترنت به کار ببرید. در شبکهٔ مورد اعتماد، آن را با نشانی IP وارد کنید.
settings-relay-captive-portal = به نظر می‌رسد این شبکه نیاز به ورود دارد. با مرورگر وارد شوید.
doctor-captive-portal =
    این شبکه ترافیک وب را به { $page } هدایت می‌کند که احتمالاً صفحهٔ ورود آن است
    با مرورگر وارد شوید.
doctor-portal-unknown =
    شبکه‌ای که نیاز به ورود دارد Tor را هم مسدود می‌کند، و با ایمنیِ روشن torTalk نمی‌تواند این را بررسی کند
    اگر این شبکه صفحهٔ ورود دارد، ابتدا با مرورگر وارد شوید.

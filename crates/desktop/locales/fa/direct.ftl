# Direct links through NATs.

direct-title = پیوند مستقیم
direct-consent = اجازهٔ پیوند مستقیم
direct-reveals = { $name } نشانی IP و موقعیت تقریبی شما را خواهد دید.
direct-never = هرگز
direct-ask = بپرس
direct-always = همیشه
direct-always-means = با «همیشه»، torTalk درخواست‌های این مخاطب را می‌پذیرد و برای پروندهٔ بزرگ‌تر از 16 MiB یا تماس پاسخ‌داده‌شده خودش پیوند را آغاز می‌کند.
direct-allow-once = فقط این بار
direct-not-now = اکنون نه
direct-decline = رد این درخواست
direct-decline-means = به { $name } اطلاع داده نمی‌شود و او می‌تواند دوباره درخواست کند.
direct-connect = اتصال
direct-disconnect = قطع اتصال
direct-refused = اکنون نمی‌توان پیوند مستقیم را آغاز کرد.

## States

direct-idle = پیوند مستقیمی برقرار نیست
direct-suggested = یک پروندهٔ بزرگ شاید به پیوند مستقیم نیاز داشته باشد، یا با آن سریع‌تر برسد
direct-required = یک پرونده نمی‌تواند از رله بگذرد و به پیوند مستقیم نیاز دارد
direct-asked = { $name } درخواست پیوند مستقیم دارد
direct-waiting = در انتظار پاسخ { $name }
direct-connecting = در حال اتصال…
direct-up = متصل با پیوند مستقیم
direct-linked = از راه دیگری، مانند شبکهٔ محلی، متصل است
direct-unavailable = در دسترس نیست
direct-failed = آخرین تلاش ناموفق بود
direct-unknown = وضعیت نامشخص

## Causes of "Not available" and of a failure

direct-reason-safety = ایمنی روشن است و پیوند مستقیم نشانی IP شما را آشکار می‌کند.
direct-reason-offline = برنامهٔ torTalk بدون شبکه اجرا می‌شود.
direct-reason-never = شما «هرگز» را برگزیده‌اید.
direct-reason-not-accepted = شما و { $name } باید یکدیگر را پذیرفته باشید.
direct-reason-old-version = { $name } از نسخهٔ قدیمی‌تر torTalk یا برنامهٔ وب استفاده می‌کند که پیوند مستقیم ندارند.
direct-reason-no-own-relay = پیوند مستقیم از راه رله‌ها هماهنگ می‌شود و شما رلهٔ سالمی ندارید. در تنظیمات رله‌ای بیفزایید یا آن را بررسی کنید.
direct-reason-no-peer-relay = پیوند مستقیم از راه رله‌ها هماهنگ می‌شود و { $name } رله‌ای ندارد.
direct-reason-no-answer = { $name } به‌موقع پاسخ نداد. شاید آفلاین است یا نپذیرفته است.
direct-reason-no-path = مسیری میان شبکه‌های شما پیدا نشد.
direct-reason-busy = تلاش‌های دیگر زیادی در جریان بود. دوباره تلاش کنید.
direct-own-nat = شبکهٔ شما: { $nat }
direct-their-nat = شبکهٔ { $name }: { $nat }
direct-nat-none = نشانی عمومی، بدون NAT
direct-nat-cone = نوع NAT مخروطی، که معمولاً پیوند مستقیم را ممکن می‌کند
direct-nat-symmetric = نوع NAT متقارن، که اغلب مانع پیوند مستقیم می‌شود
direct-nat-no-response = هیچ سرور STUN پاسخ نداد، پس احتمالاً UDP مسدود است
direct-nat-no-server = نامعلوم، چون سرور STUN نیست یا فقط نشانی خصوصی دیده است
direct-nat-unknown = نوع NAT نامشخص

## A contact's request, in the chat list and in a notification

direct-preview-lead = درخواست:
direct-preview = پیوند مستقیم
direct-asks = درخواست پیوند مستقیم دارد
direct-asks-anonymous = یک مخاطب درخواست پیوند مستقیم دارد

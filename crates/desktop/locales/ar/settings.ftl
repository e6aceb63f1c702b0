# model-translated

settings-restart = تسري بعض التغييرات بعد إعادة التشغيل.
settings-restart-now = إعادة تشغيل torTalk
settings-restart-other = تستخدم عملية torTalk أخرى هذا الملف الشخصي. تسري بعض التغييرات بعد إعادة تشغيلها.

settings-own-id = يبدأ معرّفك في torTalk بـ { $digits }
settings-own-id-means = يراه الآخرون إذا كان اسمك يشبه اسم شخص آخر.
settings-name-long = هذا الاسم طويل جدًا
settings-name-letters = يحتوي هذا الاسم على حرف غير مرئي
settings-no-name = لا اسم بعد

settings-people = الخصوصية
settings-visible-also = إخفاء مخفي خفي خصوصية ظهور
settings-visible-everyone-means = كل من لديه torTalk على هذه الشبكة يرى اسمك.
settings-visible-contacts-means = جهات الاتصال وحدها ترى من أنت. يمكن للآخرين رؤية أن torTalk يعمل على هذا الحاسوب.
settings-visible-nobody-means = لا يجدك أحد على هذه الشبكة، ولا تجد أنت أحدًا. تبقى جهات الاتصال المتصلة حاليًا متصلة.
settings-visible-untrusted = الأمان مفعّل ولا توجد هنا شبكة موثوقة، لذا لا يراك أحد من القريبين الآن. ما زالت الملفات الشخصية الأخرى على هذا الحاسوب تراك.
settings-visible-no-discovery = إعدادات الشبكة لديك توقف الاكتشاف على هذه الشبكة، لذلك لا يُعثر على الأشخاص القريبين. يظل هذا الاختيار ساريًا على كل من يتصل بعنوان هذا الحاسوب.
settings-visible-no-tor = ظهورك مضبوط على «لا أحد»، وهذا يمنع أيضًا الاتصالات الجديدة بجهات الاتصال عبر Tor. من دون اتصال تحتاج الرسائل إلى مرحّل أو جهة اتصال مشتركة تنقلها.
settings-carry = تمرير رسائل جهات الاتصال
settings-carry-means = تخزين الرسائل المشفّرة وتمريرها إذا كان المستلم من جهات اتصالك أيضًا. لا يمكنك قراءتها. { $count ->
    [0] لا رسائل مخزّنة الآن.
   *[other] المخزّن الآن: { $count }.
}
settings-carry-count = يشمل العدد الإيصالات وتحديثات المفاتيح.
settings-carry-off = يستمر تمرير الرسائل المخزّنة، لكن لا تُقبل رسائل جديدة.
settings-blocked-means = { $count ->
    [0] لا أحد
    [one] شخص واحد لا تصلك رسائله
    [two] شخصان لا تصلك رسائلهما
    [few] { $count } أشخاص لا تصلك رسائلهم
    [many] { $count } شخصًا لا تصلك رسائلهم
   *[other] { $count } شخص لا تصلك رسائلهم
}

settings-further = الاتصالات
settings-security = الحماية
settings-computer = عام
settings-theme = السمة
settings-theme-also = مظهر ألوان داكن فاتح ليل
settings-theme-system = افتراضي النظام
settings-theme-light = فاتح
settings-theme-dark = داكن
settings-animations = الحركات
settings-animations-also = حركة تأثيرات تقليل
settings-animations-system = افتراضي النظام
settings-animations-on = تشغيل
settings-animations-off = إيقاف
settings-size = مستوى التكبير
settings-size-also = حجم تصغير أكبر أصغر نص خط
settings-size-means = يمكن ذلك أيضًا بـ Ctrl + وCtrl −.
settings-clock = تنسيق الوقت
settings-clock-system = افتراضي النظام
settings-clock-12 = 12 ساعة
settings-clock-24 = 24 ساعة
settings-notifications-also = صوت جرس تنبيه رسالة
settings-notifications-means = يمكن لكل من يرى شاشتك قراءتها.
settings-notifications-all = الاسم والرسالة
settings-notifications-names = الاسم فقط
settings-notifications-hidden = بلا اسم أو رسالة
settings-notifications-off = إيقاف
settings-autostart = الفتح عند تسجيل الدخول
settings-background = مواصلة العمل في الخلفية
settings-background-means = مواصلة استلام الرسائل وتمريرها بعد إغلاق النافذة.

settings-passphrase-also = كلمة مرور باسورد قفل حماية تشفير
settings-passphrase-not-set = غير معيّنة: كل من يحوز هذا الحاسوب يستطيع قراءة محادثاتك.
settings-passphrase-is-set = معيّنة: محادثاتك محمية ما دام torTalk مغلقًا أو مقفلًا.
settings-passphrase-copy = معيّنة. نسخة سابقة من محادثاتك في { $folder } تُفتح دون كلمة سر. احذف ذلك المجلد إن لم تعد بحاجة إليه.
settings-passphrase-old-copy = معيّنة. نسخة سابقة من محادثاتك في { $folder } تُفتح بكلمة السر التي كانت لها آنذاك. احذف ذلك المجلد إن لم تعد بحاجة إليه.
settings-passphrase-copies = معيّنة. النسخ السابقة من محادثاتك في { $folder } تُفتح بكلمة السر التي كانت لها آنذاك، أو دونها إن لم تكن معيّنة. احذف تلك المجلدات إن لم تعد بحاجة إليها.
settings-passphrase-other = تستخدم عملية torTalk أخرى هذا الملف الشخصي. أنهِها لتغيير كلمة السر أو لقفل torTalk.
settings-passphrase-set = تعيين…
settings-passphrase-change = تغيير…
settings-passphrase-old = كلمة السر الحالية
settings-passphrase-weak = سهلة التخمين. الأفضل بضع كلمات لا علاقة بينها.
settings-passphrase-fair = صعبة التخمين. أضف كلمة أخرى لتقويتها.
settings-passphrase-strong = صعبة التخمين جدًا
settings-passphrase-removing = من دون كلمة سر يستطيع كل من يحوز هذا الحاسوب قراءة محادثاتك.
settings-passphrase-remove-it = إزالة…
settings-passphrase-show = إظهار
settings-passphrase-hide = إخفاء
settings-lock = القفل

settings-recovery-title = الاستعادة
settings-recovery-also = ضياع سرقة ورقة مفتاح جهاز جديد
settings-recovery-none = لم يُنشأ بعد. يثبت هويتك لجهات اتصالك إذا ضاع هذا الحاسوب أو سُرق.
settings-recovery-there = تم إنشاؤه. احفظ ورقة الاستعادة في مكان آمن بعيدًا عن هذا الحاسوب.
settings-recovery-other = تستخدم عملية torTalk أخرى هذا الملف الشخصي. أنهِها أولًا.
settings-recovery-begin = استعادة…
settings-recovery-group = تحقق من المجموعة { $group } من الرمز
settings-stolen-means = وصل أحدهم إلى هذا الحاسوب أو لديه نسخة من ملفك الشخصي، وقد ينتحل شخصيتك.
settings-stolen-none = من دون رمز استعادة لا يمكنك إثبات هويتك لجهات اتصالك. حذّر كلًّا منهم بنفسك، وأنشئ ملفًا شخصيًا جديدًا.
settings-stolen-text = تحصل على مفتاح ودعوة ورمز استعادة جديدة، وتبقى جهات اتصالك ومحادثاتك. تنتقل جهات الاتصال التي تواصلت معك منذ إنشاء ورقة الاستعادة إلى المفتاح الجديد تلقائيًا. ويتلقى الآخرون طلبًا، ومنهم من عرفك برمز استبدلته. عند تشغيل وضع الأمان، يتطلب هذا الطلب مرحّلًا أو شبكة يثق بها كلاكما. أدخل الرمز من ورقة الاستعادة.
settings-stolen-now = استبدال مفتاحي
settings-stolen-greeting = سُرق مفتاحي القديم. هذا مفتاحي الجديد.
settings-stolen-sends = لا تُبلَّغ جهات الاتصال المحظورة، وقد تظل تثق بالمفتاح القديم. تصل كل جهة اتصال أخرى هذه الرسالة منك، بلا مؤقت: «{ $text }»
settings-lost-means = تتعرف عليك هنا جهات الاتصال التي كانت لديك هناك.

settings-relays-also = خادم سيرفر إنترنت
settings-relay-wrong-onion = أدخل عنوان onion كاملًا مع المنفذ، من دون https://
settings-relay-plain = هذا العنوان غير مشفّر. استخدم https:// أو اسمح باتصال غير مشفّر أدناه.
settings-relay-key = المفتاح المثبّت: { $key }…
settings-relay-insecure = الاتصال غير المشفّر مسموح به
settings-relay-open = السماح باتصال غير مشفّر
settings-relay-open-means = يرى الآخرون على الشبكة أنك تستخدم هذا المرحّل، لكن لا يرون ما تكتبه.
settings-relay-fill-in = أدخل هذا العنوان أدناه
settings-relay-superseded = تتوقف جهات الاتصال عن استخدامه متى قبلك مرحّل أضفته بنفسك.
settings-relay-adopted-no-tls = لا يدعم الاتصالات المشفّرة. تحقق من العنوان أو اطلب من المشغّل عنوان onion. لاستخدامه بلا تشفير، أضفه بعنوان يبدأ بـ http.
settings-ways = الاتصالات
settings-way-onion = عبر Tor، وعنوانا IP مخفيان
settings-way-tor = عبر Tor
settings-way-network = على هذا الحاسوب أو الشبكة المحلية
settings-way-direct = عبر الإنترنت دون Tor، وعنوان IP ظاهر
settings-way-other = مسار آخر
settings-way-stranger = { $name } (ليس جهة اتصال)
settings-way-other-relay = { $name } (مرحّل شخص آخر)
settings-way-down = غير متصل. { $way }
settings-way-none = لا يُسمح بأي مسار
settings-other-ways = استخدام دوائر Tor جديدة
settings-tor-off = غير مستخدم الآن
settings-tor-starting = جارٍ الاتصال · { $percent } %
settings-tor-private = متصل، شغّله torTalk
settings-tor-running = متصل، عبر Tor على { $at }
settings-tor-fails = غير متصل
settings-service = الاتصالات من دون مرحّل
settings-service-up = جهات الاتصال التي تستخدم Tor ولديها عنوان onion الخاص بك تصل إليك عبر Tor.
settings-service-soon = ستصل إليك جهات الاتصال عبر Tor قريبًا.
settings-service-relays = تصل إليك جهات الاتصال عبر المرحّلات فقط: نسخة Tor هذه لا تسمح لـ torTalk باستضافة خدمة onion.
settings-last-error = آخر خطأ
settings-networks = الشبكات الحالية
settings-networks-means = ما دام الأمان يعمل، لا تجد القريبين منك ولا يجدونك إلا على الشبكات التي تثق بها. يظهر تحت كل شبكة عنوان MAC لجهاز التوجيه فيها أو نطاق عناوين IP الخاص بها.
settings-networks-earlier = تبقى الشبكة التي لها موجّه موثوقة، وتظهر هنا عندما تتصل بها من جديد. أما الشبكة بلا موجّه، المعروضة بنطاق IP، فتبقى موثوقة حتى تنقطع أو يتوقف torTalk أو يُقفل أو يغيّر مفاتيحه فقط.
settings-trust-unknown = عنوان الموجّه غير معروف بعد
settings-trust = الثقة بالشبكة على { $name }
settings-bridges = الجسور
settings-bridges-means = تصلك الجسور بـ Tor في الشبكات التي تحجبه. احصل عليها من { $page } والصقها هنا.
settings-bridge-wrong = لم يُعثر على جسر. يحتوي سطر الجسر على عنوان مثل 192.0.2.7:443

settings-advanced = متقدم
settings-more-means = المنفذ وواجهات الشبكة وعناوين IP الثابتة
settings-port = المنفذ
settings-port-any = تلقائي
settings-port-means = يستمع torTalk على المنفذ { $port }.
settings-port-none = لا يستمع torTalk على أي منفذ.
settings-port-wrong = المنفذ رقم من 1024 إلى 65535
settings-interfaces = اختيار واجهات الشبكة تلقائيًا
settings-interfaces-on = تُستخدم للوصول إلى القريبين كل الواجهات عدا الأنفاق والواجهات الافتراضية. تتبع المرحّلات وTor مسارات النظام.
settings-interfaces-off = لا يُبحث عن القريبين إلا عبر الواجهات المحددة أدناه. تتبع المرحّلات وTor والعناوين الأخرى مسارات النظام.
settings-interface-gone = غير متاحة حاليًا
settings-peers = الاتصال بعنوان
settings-peers-means = للشبكات التي لا يعمل فيها الاكتشاف التلقائي.
settings-peers-unused = لا تُستخدم هذه العناوين ما دمت غير مرئي لأحد.
settings-peers-reveal = أي شخص على عنوان IP تضيفه سيعرف من أنت، حتى لو كان غريبًا.
settings-peer-name-unused = غير مستخدم: البحث عن اسم المضيف يتجاوز Tor
settings-peer-address = العنوان والمنفذ
settings-peer-wrong = أدخل عنوانًا مثل 192.168.1.7:45454
settings-peer-add = إضافة
settings-peer-remove = إزالة { $address }
settings-hello = إيصالات تسليم طلبات الإضافة
settings-hello-on = يرى المرسلون المتصلون بك أن طلبهم وصل. لا يُرسَل إيصال عبر مرحّل حتى تقبل الطلب.
settings-hello-off = لا يتلقى المرسلون إيصالًا حتى تقبل. لكنهم قد يرون أن جهازك استلم الطلب.

settings-about = حول torTalk
settings-folder = مجلد الملف الشخصي
settings-folder-show = فتح
settings-credits-own = torTalk برنامج حر بموجب أي من هذين الترخيصين
settings-credits-others = الخطوط والأيقونات
settings-credits-parts = مكتبات الجهات الخارجية

settings-network = تشخيص الشبكة
settings-network-looking = جارٍ الفحص…
settings-network-again = إعادة الفحص
settings-network-relay = مشكلة في المرحّل { $url }
settings-network-add = إضافة جهة اتصال بدعوة
settings-network-looked = نتائج آخر فحص
settings-network-people = { $count ->
    [one] متصل بشخص واحد
    [two] متصل بشخصين
    [few] متصل بـ { $count } أشخاص
    [many] متصل بـ { $count } شخصًا
   *[other] متصل بـ { $count } شخص
}
settings-network-fine = لم يُعثر على مشكلات في هذا الحاسوب أو شبكته.
settings-network-nobody = لا أحد متصل بالقرب منك
settings-network-alone = لم يُعثر على مشكلات. من يفتح torTalk على هذه الشبكة يظهر تلقائيًا، ما لم يكن مخفيًا أو محظورًا.
settings-network-now = الحالة الآن
settings-network-friends = جهات الاتصال المتصلة
settings-network-no-friend = لا أحد حاليًا
settings-network-strangers = { $count ->
    [0] لا آخرون بالقرب منك
   *[other] آخرون بالقرب منك: { $count }
}
settings-network-relays = المتصل { $up } من { $all }
settings-network-carried = { $count ->
    [0] لا تحمل شيئًا لغيرك
    [one] تحمل رسالة واحدة لغيرك
    [two] تحمل رسالتين لغيرك
    [few] تحمل { $count } رسائل لغيرك
    [many] تحمل { $count } رسالة لغيرك
   *[other] تحمل { $count } رسالة لغيرك
}
settings-network-waiting = بانتظار الإرسال من هذا الحاسوب: { $count } (رسائل وإيصالات وتحديثات مفاتيح).

settings-erase-means = محو هذا الملف الشخصي من هذا الحاسوب: المفاتيح وجهات الاتصال والرسائل
settings-erase-what = تُمحى مفاتيحك وجهات اتصالك ورسائلك ومسوداتك وإعدادات هذا الملف الشخصي من هذا الحاسوب، ولا يمكن التراجع عن ذلك.
settings-erase-forgot = لا يمكن فتح هذا الملف الشخصي دون كلمة سره. إن كانت لديك نسخة احتياطية فألغِ واستعدها. وإلا فيمكنك حذف الملف الشخصي والبدء من جديد. ومع ورقة الاستعادة، اختر بعد ذلك «{ $lost }» في الإعدادات.
settings-erase-backups = لا تُحذف النسخ الاحتياطية والمحادثات المصدَّرة والملفات الشخصية الأخرى، ولا ما حفظته من ملفات ودعوات ورموز استعادة.
settings-erase-copy = يُمحى أيضًا الملف الشخصي الذي نقلته الاستعادة إلى { $folder }.
settings-erase-shared = يُوقَف البرنامج الآخر الذي يفتح هذا الملف الشخصي.
settings-erase-busy = جارٍ حذف كل شيء…
settings-erase-done = حُذف الملف الشخصي.
settings-erase-gone = حُذف الملف الشخصي أو نُقل.
settings-erase-foreign = حُذف الملف الشخصي. تُركت في مجلده الملفات التي لا تخص torTalk.
settings-erase-linked = حُذف الملف الشخصي، لكن لبعض الملفات رابطًا صلبًا آخر يبقى محتواها فيه.

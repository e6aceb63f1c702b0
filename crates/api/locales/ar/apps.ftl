# The texts that the desktop app and the web app share.

## Common

today = اليوم
yesterday = أمس
day-and-time = { $day } { $time }
back = رجوع
close = إغلاق
cancel = إلغاء
search = بحث
settings = الإعدادات
title-unread = ({ $count }) torTalk
notify-new = رسالة جديدة
notify-hello = طلب إضافة جديد
machine-sheet-file = ورقة استعادة torTalk
machine-no-camera = لا توجد كاميرا: افتح صورة أو الصق الدعوة
machine-camera-busy = يستخدم برنامج آخر الكاميرا. أغلقه وحاول مرة أخرى.
machine-camera-denied = لا يسمح هذا الحاسوب لـ torTalk باستخدام الكاميرا.
machine-export-file = محادثة torTalk

## The chat list

side-add = إضافة جهة اتصال
side-somebody = شخص مجهول
side-says-hello = طلب إضافة
side-draft = مسودة:
side-nothing-yet = لا رسائل بعد
side-not-accepted = الطلب قيد الانتظار
side-unread = { $count ->
    [zero] لا رسائل جديدة
    [one] رسالة جديدة واحدة
    [two] رسالتان جديدتان
    [few] { $count } رسائل جديدة
    [many] { $count } رسالة جديدة
   *[other] { $count } رسالة جديدة
}
side-muted = الصوت مكتوم
side-here = متصل
side-verified = تم التحقق
side-nearby = بالقرب منك
side-say-hello = إلقاء التحية
side-nobody-near = لا أحد آخر بالقرب منك
side-hidden = إعداد الظهور لديك «لا أحد»، لذلك لا يُعرض القريبون منك.
side-contacts-only = لا يراك إلا جهات اتصالك، لذا لا يظهر الآخرون القريبون.
side-people = الأشخاص
side-messages = الرسائل
side-searching = جارٍ البحث في رسائلك
side-nothing-found = لم يُعثر على رسائل
side-mute = كتم الصوت
side-unmute = إلغاء كتم الصوت
side-block = حظر…
side-safety-details = التفاصيل
side-elsewhere = هذا الملف الشخصي مستخدم على حاسوب آخر أيضًا. تصل كل رسالة إلى واحد منهما فقط: أغلق torTalk على أحدهما. اترك الباقي يعمل حتى يختفي هذا التحذير. إن لم يكن ذلك الحاسوب لك فاختر «سُرق مفتاحي» في الإعدادات.
side-elsewhere-before = استُخدم هذا الملف الشخصي على حاسوب آخر أو استُعيد من نسخة أقدم. استخدمه على حاسوب واحد فقط: كل رسالة تصل إلى واحد فقط.
side-code-created = رمز الاستعادة جاهز. النسخ الاحتياطية السابقة لا تقبله، لذا أنشئ نسخة احتياطية جديدة.

## Conversations

talk-rename = إعادة التسمية
talk-unblock = إلغاء الحظر
talk-remove = إزالة من جهات الاتصال…
talk-missing = { $count ->
    [zero] لا رسائل ناقصة قبل هذه
    [one] رسالة واحدة قبل هذه لم تصل بعد
    [two] رسالتان قبل هذه لم تصلا بعد
    [few] { $count } رسائل قبل هذه لم تصل بعد
    [many] { $count } رسالة قبل هذه لم تصل بعد
   *[other] { $count } رسالة قبل هذه لم تصل بعد
}
talk-asked-them = طلب إضافة إلى { $name }
talk-asked-me = أرسل إليك { $name } طلب إضافة
talk-you = أنت
talk-nothing = لا رسائل مع { $name } بعد
talk-nothing-accepted = لم يقبل { $name } طلبك بعد. ستُرسل رسائلك فور قبوله.
talk-down = { $count ->
    [0] إلى أحدث رسالة
    [one] رسالة جديدة بالأسفل
    [two] رسالتان جديدتان بالأسفل
    [few] { $count } رسائل جديدة بالأسفل
    [many] { $count } رسالة جديدة بالأسفل
   *[other] { $count } رسالة جديدة بالأسفل
}
talk-write-to = رسالة إلى { $name }
talk-send = إرسال
talk-emoji = رموز تعبيرية
talk-where = تفاصيل التسليم
talk-stop = إلغاء الإرسال
talk-stop-late = قد تصل النسخ التي سبق تمريرها.
talk-again = إعادة الإرسال
talk-again-timer = تغيّر المؤقت. ستختفي الرسالة الجديدة في وقت لاحق أو لن تختفي.
talk-forget = حذف
talk-copy = نسخ
talk-link = هل تريد فتح هذا الرابط؟
talk-link-host = تقود إلى { $host }
talk-link-open-net = يفتحه متصفحك عبر الإنترنت، دون حماية torTalk.
talk-link-open = فتح في المتصفح
talk-link-copy = نسخ الرابط
talk-empty = لا جهات اتصال بعد
talk-late = أُرسلت { $written }، واستُلمت { $came }

## Profiles and contacts

people-start-title = ما اسمك؟
people-start-name = اسمك
people-start-go = ابدأ
people-start-busy = جارٍ البدء…
people-start-empty = اكتب اسمًا ليعرف الآخرون من معهم.
people-name-long = هذا الاسم طويل جدًا. اجعله أقصر قليلًا.
people-lock-title = أدخل كلمة السر
people-lock-field = كلمة السر
people-lock-go = فتح القفل
people-lock-busy = جارٍ الفتح…
people-lock-wrong = كلمة السر غير صحيحة. تأكد أن Caps Lock غير مفعّل، ثم حاول مرة أخرى.
people-opening = جارٍ الفتح…
people-broken-title = تعذّر فتح torTalk
people-broken-again = إعادة المحاولة
people-add-title = إضافة جهة اتصال
people-add-mine = دعوتك
people-add-theirs = إدخال دعوة
people-code-name = دعوتك على شكل رمز QR
people-code-wait = جارٍ التحميل…
people-code-copy = نسخ الدعوة
people-code-copied = نُسخت
people-add-invite = الدعوة التي وصلتك
people-add-camera = مسح رمز QR
people-add-camera-stop = إيقاف الكاميرا
people-add-camera-name = معاينة الكاميرا
people-add-camera-text = ضع رمز QR الخاص بالشخص الآخر أمام الكاميرا.
people-add-picture = فتح صورة
people-add-reading = جارٍ قراءة الصورة…
people-add-nothing = لا توجد دعوة في هذه الصورة. التقط صورة يظهر فيها رمز QR كله واضحًا مع إطاره الأبيض.
people-add-found-mine = هذه دعوتك أنت. أرسلها إلى الآخرين، والصق هنا ما يرسلونه إليك.
people-add-found-friend = هذه دعوة { $name }، وهو من جهات اتصالك بالفعل.
people-add-found-added = هذه دعوة { $name }، وقد أضفته من قبل.
people-add-found-blocked = صاحب هذه الدعوة محظور عندك. إذا أضفته فستصلك رسائله من جديد.
people-add-name-hint = الاسم المستعار (اختياري)
people-add-words-hint = الرسالة (اختياري)
people-add-learn = سيعرف اسمك وكيف يصل إليك.
people-add-go = إلقاء التحية
people-dropped-invite = عُثر على دعوة
people-invite-none = لا توجد دعوة في هذا النص. تبدأ الدعوة بـ «mesh:».
people-invite-typo = في هذه الدعوة خطأ كتابي. انسخها كاملةً مرة أخرى.
people-invite-made-wrongly = هذه الدعوة غير صالحة. اطلب دعوة جديدة.
people-request-head = طلب إضافة
people-request-title = يريد «{ $name }» إضافتك إلى جهات اتصاله
people-request-title-nameless = يريد شخص بلا اسم إضافتك إلى جهات اتصاله
people-digits = يبدأ معرّفه في torTalk بـ { $digits }
people-request-accept = قبول
people-request-ignore = تجاهل
people-request-block = حظر
people-request-learn = لن يعرف أنك رأيت هذا إلا إذا قبلت. عندها يعرف كيف يصل إليك، ويمكنه مراسلتك.
people-request-gone = لم يعد الطلب قائمًا
people-request-blocked = محظور
people-hello-title = «{ $name }» بالقرب منك
people-hello-title-nameless = شخص بلا اسم بالقرب منك
people-hello-learn = سيعرف اسمك وكيف يصل إليك، ثم يقرر هل يقبل.
people-verify-title = التحقق من رقم الأمان مع { $name }
people-verify-text = اجلسا معًا أو تحدّثا بالهاتف، وليقرأ كل منكما هذه الأرقام للآخر. يجب أن تريا الأرقام نفسها.
people-verify-same = متطابقة
people-verify-differ = غير متطابقة
people-verify-done = سبق أن تحققت من رقم الأمان هذا.
people-differ-title = تحققا من الأرقام مرة أخرى
people-differ-text = الأرجح أنها مجرد زلة لسان.
people-differ-then = هل ما زالت مختلفة؟ إذن لدى أحدكما دعوة شخص آخر. لا تكتب شيئًا لا يصح أن يعرفه إلا { $name }.
people-differ-do = احظر جهة الاتصال هذه. ثم ليُضف كل منكما الآخر من جديد، من شاشته مباشرةً.
people-differ-block = حظر جهة الاتصال هذه
people-rename-title = إعادة تسمية { $name }
people-rename-text = لا يرى هذا الاسم أحد غيرك.
people-rename-field = الاسم
people-rename-go = إعادة التسمية
people-remove-title = هل تريد إزالة { $name }؟
people-remove-talk = لن يمكنكما أن تتراسلا إلا إذا أضفت { $name } من جديد. ويمكنه أن يطلب منك ذلك.
people-remove-waiting = تُلغى الرسائل التي لم تُسلَّم. وقد تصل الرسالة التي لدى مرحّل أو جهة اتصال بالفعل. يستمر إرسال الحذف لدى الجميع، لذا قد تظهر متصلًا.
people-remove-kept = تبقى رسائلكما على الجهازين. إذا أضفت { $name } من جديد فستجدها هنا. لا يعود للظهور هنا إن غيّر مفتاحه في الأثناء.
people-remove-go = إزالة { $name }
people-block-title = هل تريد حظر { $name }؟
people-block-in = لن يصلك شيء مما يكتبه { $name }، ولن يمكنك أن تكتب إلى { $name }.
people-block-told = لن يُخبَر بذلك، لكنه قد يلاحظ أن رسائله لا تصل.
people-block-kept = تبقى رسائلك. يمكنك إلغاء حظر { $name } متى شئت، وقد يصلك حينها ما كتبه في أثناء الحظر.
people-block-go = حظر { $name }
people-sheet-title = ورقة الاستعادة
people-sheet-pending = لن يتغير شيء حتى تؤكد.
people-sheet-confirm = حفظتها بأمان
contact-title = تفاصيل جهة الاتصال
contact-open-chat = فتح المحادثة
contact-safety-number = رقم الأمان
contact-verified = تم التحقق
contact-unverified = لم يتم التحقق

## Message actions

chat-reply = رد
chat-react = تفاعل
chat-react-more = رموز تعبيرية أخرى
chat-edit = تعديل
chat-forward = إعادة توجيه
chat-select = تحديد
chat-more = إجراءات الرسالة
chat-delete-me = حذف لديّ
chat-delete-everyone = حذف لدى الجميع
chat-selected = المحدد: { $count }
chat-select-end = إلغاء التحديد
chat-editing = تعديل الرسالة
chat-edit-save = إرسال التعديل
chat-edit-cancel = إلغاء التعديل
chat-replying = رد على { $name }
chat-replying-self = رد على رسالتك
chat-reply-cancel = إلغاء الرد
chat-quote = اقتباس: { $quote }
chat-quote-missing = الرسالة الأصلية غير متاحة
chat-edited = معدّلة · { $time }
chat-reacted = تفاعل { $name } بـ { $emoji }
chat-reacted-you = تفاعلت بـ { $emoji }
chat-forward-title = { $count ->
    [one] إعادة توجيه الرسالة
    [two] إعادة توجيه رسالتين
    [few] إعادة توجيه { $count } رسائل
   *[other] إعادة توجيه { $count } رسالة
}
chat-forward-search = البحث في جهات الاتصال
chat-forward-nobody = اختر محادثة واحدة على الأقل.
chat-forward-to = إلى: { $names }
chat-forward-go = إعادة توجيه
chat-forward-unchanged = تُعاد الملفات دون تغيير، مع أي بيانات موقع فيها.
chat-forwarded = أُعيد التوجيه إلى { $names }
chat-delete-title = { $count ->
    [one] حذف هذه الرسالة؟
    [two] حذف رسالتين؟
    [few] حذف { $count } رسائل؟
   *[other] حذف { $count } رسالة؟
}
chat-delete-everyone-means = «حذف لدى الجميع» يترك علامة هنا ويطلب من torTalk لدى { $name } فعل الشيء نفسه، ولا يمكن التراجع عنه.
chat-delete-copies = قد يحتفظ المستلمون والنسخ الاحتياطية بنسخ.
chat-timer = الرسائل المؤقتة
chat-timer-means = تُحذف الرسائل الجديدة لدى الطرفين بعد هذه المدة. تبدأ عند التسليم للمرسل وعند القراءة للمستلم، الذي يمكنه مع ذلك الاحتفاظ بنسخة.
chat-timer-means-notes = تُحذف الملاحظات الجديدة بعد هذه المدة.
chat-timer-off = إيقاف
chat-timer-current = الرسائل المؤقتة: { $time }
chat-seconds = { $count ->
    [one] ثانية واحدة
    [two] ثانيتان
    [few] { $count } ثوانٍ
   *[other] { $count } ثانية
}
chat-minutes = { $count ->
    [one] دقيقة واحدة
    [two] دقيقتان
    [few] { $count } دقائق
   *[other] { $count } دقيقة
}
chat-hours = { $count ->
    [one] ساعة واحدة
    [two] ساعتان
    [few] { $count } ساعات
   *[other] { $count } ساعة
}
chat-days = { $count ->
    [one] يوم واحد
    [two] يومان
    [few] { $count } أيام
   *[other] { $count } يومًا
}
chat-weeks = { $count ->
    [one] أسبوع واحد
    [two] أسبوعان
    [few] { $count } أسابيع
   *[other] { $count } أسبوعًا
}
chat-pin = تثبيت المحادثة
chat-unpin = إلغاء التثبيت
chat-pinned = مثبّتة
chat-archive = أرشفة المحادثة
chat-unarchive = إلغاء الأرشفة
chat-archived = المؤرشفة ({ $count })
chat-clear-menu = مسح المحادثة…
chat-clear-title = مسح محادثة «{ $name }»؟
chat-clear-kept = لا يُحذف شيء من جهاز { $name } ولا من نسخك الاحتياطية.
chat-clear-go = مسح المحادثة
chat-delete-menu = حذف المحادثة…
chat-delete-chat-title = حذف محادثة «{ $name }»؟
chat-delete-chat-means = تبقى جهة الاتصال. ابحث عن اسمها لمراسلتها من جديد.
chat-erased-here = تُمحى رسائلها من هذا الجهاز نهائيًا.
chat-kept-by-contact = تبقى النسخ لدى { $name }.
chat-kept-by-members = تبقى النسخ لدى الأعضاء الآخرين.
chat-stays-member = تبقى في المجموعة وتصلك الرسائل الجديدة.
chat-group-forgotten = لم تعد عضوًا، لذا تُنسى المجموعة أيضًا.
chat-kept-in-backups = تبقى النسخ في نسخك الاحتياطية وفي الملفات التي حفظتها.
chat-delete-chat-go = حذف المحادثة
chat-export-menu = تصدير المحادثة…
chat-export-title = تصدير المحادثة
chat-export-html = صفحة ويب (HTML)
chat-export-text = نص عادي
chat-export-json = بيانات (JSON)
chat-export-plain = الملف غير مشفّر. يمكن لمن يملكه قراءة المحادثة.
chat-export-timed = تُستثنى الرسائل المؤقتة.
chat-export-go = حفظ…
chat-note-to-self = ملاحظة لنفسي
chat-notes-empty = تُحفظ الملاحظات التي تكتبها هنا في ملفك الشخصي ولا تُرسل إلى أحد.
chat-notes-write = اكتب ملاحظة

## Reconnecting

people-add-reconnect = إعادة الاتصال
people-add-reconnect-text = استخدم هذا إذا لم تعد رسائلكما تصل. يرسل عند الحاجة طلب إضافة جديدًا بهذه الدعوة.
people-add-reconnect-pending = لم يُقبل طلبك بعد. يحفظ الزر هذه الدعوة. ولتضمن إرسال طلب جديد أيضًا، اكتب رسالة.

## Settings

settings-save = حفظ
settings-name = اسمك
settings-name-means = يظهر للأشخاص الجدد. تحتفظ جهات الاتصال بالاسم الذي حفظته.
settings-invite = استبدال دعوتك
settings-invite-means = استخدم هذا إذا وصلت دعوتك إلى أشخاص غير مقصودين.
settings-invite-old = لن تصلك عبر المرحّل طلبات الاتصال التي تستخدم دعوة سابقة. يشمل ذلك رموز QR المطبوعة، ولا يمكن التراجع عنه.
settings-invite-contacts = تبقى جهات اتصالك ومحادثاتك كما هي.
settings-invite-nearby = يظل بإمكان الأشخاص على شبكتك المحلية إرسال طلب إليك ما دمت مرئيًا للجميع.
settings-invite-go = استبدال
settings-visible = من يمكنه رؤيتي بالقرب مني
settings-visible-everyone = الجميع
settings-visible-contacts = جهات الاتصال
settings-visible-nobody = لا أحد
settings-read = إيصالات القراءة
settings-read-on = ترى جهات الاتصال أنك قرأت رسائلها.
settings-read-off = ترى جهات الاتصال أن الرسالة وصلت، لا أنك قرأتها.
settings-blocked = المستخدمون المحظورون
settings-unblock = إلغاء الحظر
settings-language = اللغة
settings-language-system = افتراضي النظام
settings-notifications = الإشعارات
settings-passphrase = كلمة السر
settings-passphrase-new = كلمة السر الجديدة
settings-passphrase-again = تأكيد كلمة السر
settings-passphrase-differs = كلمتا السر غير متطابقتين
settings-passphrase-lost = إذا نسيتها فلن يتمكن أحد من فتح محادثاتك.
settings-passphrase-set-now = تعيين كلمة السر
settings-passphrase-change-now = تغيير كلمة السر
settings-passphrase-remove = إزالة كلمة السر
settings-passphrase-saved = تم تعيين كلمة السر الجديدة. تبقى النسخ الاحتياطية الموجودة تُفتح كما كانت.
settings-passphrase-removed = تمت إزالة كلمة السر.
settings-lock-now = اقفل الآن
settings-lock-means = لا يُرسل شيء ولا يُستقبل حتى تفتح القفل.
settings-lock-discarded = أدى القفل إلى تجاهل تعديل أو مرفقات لم ترسلها.
settings-recovery = رمز الاستعادة
settings-recovery-earlier = إن استعدت نسخة أقدم من ورقة الاستعادة فاحتفظ بتلك الورقة: لا تقبل جهات اتصالك الحالية إلا رمزها.
settings-recovery-make = إنشاء رمز
settings-recovery-another = استبدال…
settings-recovery-another-means = جهات الاتصال التي تعرف رمزك الأول لن تقبل رمزًا جديدًا، فهو يصلح فقط لمن تضيفهم من الآن. استبدل الرمز فقط إذا فقدت ورقة الاستعادة.
settings-recovery-another-now = إنشاء رمز جديد
settings-recovery-code = رمز الاستعادة
settings-recovery-address = دعوتك
settings-recovery-wrong = قارن الرمز كله بورقة الاستعادة
settings-stolen = سُرق مفتاحي
settings-lost = أضعت جهازًا آخر
settings-lost-text = أدخل بيانات ورقة استعادة الجهاز المفقود. ثم أضف جهات اتصالك من جديد، بدعوة أو عن قرب.
settings-lost-address = الدعوة التي على الورقة
settings-lost-now = استعادة الهوية
settings-relays = المرحّلات
settings-relays-none = تخزّن المرحّلات الرسائل حتى يتصل المستلم. لم تضف أيًّا منها.
settings-relays-means = تخزّن المرحّلات الرسائل حتى يتصل المستلم. { $count ->
    [0] لا يوجد مرحّل متصل.
   *[other] المتصل منها: { $count }.
}
settings-relays-most = أربعة مرحّلات هي الحد الأقصى.
settings-relay-address = عنوان المرحّل
settings-relay-wrong = أدخل عنوانًا مثل https://relay.example:8443
settings-relay-twice = لديك هذا المرحّل بالفعل
settings-relay-add = إضافة
settings-relay-remove = إزالة { $url }
settings-relay-remove-means = لن تتلقى رسائل عبر هذا المرحّل بعد الآن. قد تتوقف الدعوات التي شاركتها سابقًا عن العمل.
settings-relay-remove-now = إزالة المرحّل
settings-relay-adopted = { $how }. جاء مع دعوة أو رابط.
settings-relay-of-groups = فقط لـ { $title }. ينتهي عند مغادرتك.
settings-relay-keep = اجعله مرحّلي
settings-relay-contact = المشغّل: { $text }
settings-relay-terms = الشروط: { $text }
settings-version = الإصدار { $version }
settings-help = المساعدة
settings-help-means = اقرأ الدليل في المتصفح (بالإنجليزية)
settings-credits = التراخيص
settings-erase = حذف كل شيء
settings-erase-title = حذف كل شيء؟
settings-erase-contacts = لا تُبلَّغ جهات اتصالك، وتحتفظ بنسخها من المحادثات. لن تُرسل الرسائل غير المسلَّمة. قد تصل رسالة موجودة بالفعل لدى مرحّل أو جهة اتصال.

## Errors

error-with-detail = { $summary } التفاصيل: { $detail }
error-unexpected = حدث خطأ.
error-not-a-contact = هذا الشخص ليس من جهات اتصالك.
error-blocked = جهة الاتصال هذه محظورة أو أبطلت مفتاحها.
error-text-too-long = هذه الرسالة طويلة جدًا.
error-text-empty = هذه الرسالة فارغة.
error-name = لا يمكن استخدام هذا الاسم.
error-card-outdated = لديك بيانات أحدث لجهة الاتصال هذه.
error-no-message = لم تعد هذه الرسالة موجودة.
error-unreachable = لا استجابة من هذا العنوان.
error-offline = يعمل torTalk دون وصول إلى الشبكة.
error-no-network = لا يمكن استخدام هذه الشبكة.
error-database = تعذّرت قراءة الرسائل أو حفظها. تأكد أن القرص قابل للكتابة وغير ممتلئ.
error-profile-file = تعذّرت قراءة أو كتابة ملف أو مجلد في هذا الملف الشخصي.
error-settings-save = تعذّر حفظ الإعدادات.
error-setting = لا يمكن تطبيق هذا الإعداد.
error-stopping = جارٍ إنهاء torTalk.
error-busy = برامج كثيرة جدًا متصلة بـ torTalk. أغلق أحدها ثم أعد المحاولة.
error-recovery-itself = لهذا الملف الشخصي تلك الهوية بالفعل. إن استعدته من نسخة احتياطية وقد يكون الجهاز المفقود لدى أحد، فاختر «سُرق مفتاحي».
error-recovery-taken = سبق أن استعاد هذا الملف الشخصي هوية أخرى. أنشئ ملفًا شخصيًا جديدًا لهذه الهوية.
error-not-allowed = هذا غير ممكن لهذه الرسالة. يمكن تعديل الرسالة أو حذفها لدى الجميع خلال 7 أيام.
error-unsupported = لا يُعرف أن torTalk لدى جهة الاتصال يدعم ذلك. إذا كانت الرسائل المؤقتة مفعّلة فأوقفها للإرسال.

## Backups

backup-title = النسخ الاحتياطي
backup-means = يحفظ هويتك وجهات اتصالك ورسائلك وملفاتك وإعداداتك في ملف واحد مشفّر.
backup-begin = نسخ احتياطي…
backup-passphrase = كلمة سر النسخة الاحتياطية
backup-now = حفظ النسخة
backup-writing = جارٍ كتابة النسخة…
backup-restoring = جارٍ الاستعادة…
backup-restore = الاستعادة من نسخة احتياطية
backup-restore-now = استعادة
backup-restore-anyway = الاستعادة على أي حال
backup-restored = تمت استعادة نسختك. يطلب torTalk من جهات اتصالك إعادة إرسال الرسائل الأحدث التي سُلّمت خلال آخر 7 أيام ولم تحذفها.
backup-restored-undone = لا تُستعاد رسائلك الخاصة اللاحقة. أُلغيت التغييرات اللاحقة، ومنها الحظر واستبدال الدعوة.
backup-wrong-passphrase = هذه ليست كلمة سر هذه النسخة.
backup-not-one = هذا الملف ليس نسخة احتياطية من torTalk.
backup-newer = تحتاج هذه النسخة إلى إصدار أحدث من torTalk. حدّث torTalk.
backup-truncated = هذه النسخة غير مكتملة. انسخ الملف مرة أخرى أو استخدم نسخة أخرى.
backup-damaged = هذه النسخة تالفة. انسخ الملف مرة أخرى أو استخدم نسخة أخرى.
backup-failed = فشل النسخ الاحتياطي أو الاستعادة. لم يتغير شيء.
backup-review = لم تكن هذه قد وصلت عند إنشاء النسخة الاحتياطية. اختر ما تريد إرساله، وسيُلغى الباقي.
backup-restored-timers = تبقى مؤقتات الرسائل المختفية كما في النسخة الاحتياطية حتى الوصول إلى جهة الاتصال. تحقق منها قبل الكتابة.
backup-lacks-files = بعض الملفات مفقودة أو تالفة في هذه النسخة الاحتياطية.
backup-saved-with-losses = حُفظت النسخة الاحتياطية دون الملفات المفقودة أو التالفة. احتفظ بنسخك السابقة.

## Files

files-picture = صورة
files-voice = رسالة صوتية
files-attach = إرفاق ملفات
files-caption = أضف تعليقًا
files-preparing = جارٍ التحضير للإرسال: { $count }
files-detach = إزالة { $file }
files-as-file = إرسال كملف
files-as-file-off = تُصغَّر الصور الكبيرة. ويُزال الموقع والبيانات الوصفية الأخرى.
files-as-file-mixed = تُرسل ببياناتها الوصفية عدا أي موقع يُعثر عليه: { $count } من الملفات، أولها { $file }. تُصغَّر الصور الأخرى إن كانت كبيرة وتُزال بياناتها الوصفية.
files-as-file-on = تُرسَل الصور الأصلية مع بياناتها الوصفية، وقد تتضمن مكان التقاطها.
files-too-large = يتجاوز { $file } الحد البالغ { $limit }.
files-record = تسجيل رسالة صوتية
files-recording = تسجيل { $time }
files-record-discard = حذف التسجيل
files-record-stop = إيقاف التسجيل
files-record-send = إرسال التسجيل
files-play = تشغيل
files-pause-voice = إيقاف التشغيل مؤقتًا
files-position = الموضع: { $done } من { $total }
files-progress = { $done } من { $total }
files-download = تنزيل
files-pause = إيقاف النقل مؤقتًا
files-resume = استئناف النقل
files-retry = إعادة محاولة النقل
files-cancel = إلغاء النقل
files-save = حفظ في التنزيلات
files-remove = إزالة من هذا الجهاز
files-remove-go = إزالة
files-remove-all = إزالة الكل
files-remove-title = إزالة هذا الملف من هذا الجهاز؟
files-remove-all-title = إزالة ملفات هذه المحادثة من هذا الجهاز؟
files-remove-keeps = تبقى الرسائل والمعاينات والملفات الصغيرة والنسخ التي حفظتها.
files-remove-loses = تُلغى عمليات النقل غير المكتملة. قد لا تتمكن من تنزيل الملف المُزال مرة أخرى.
files-view = عرض الصورة
files-preview = معاينة صورة
files-viewer = عارض الصور
files-undecodable = يتعذر عرض هذه الصورة
files-previous = الصورة السابقة
files-next = الصورة التالية
files-auto-download = التنزيل تلقائيًا
files-auto-download-means = من جهات الاتصال والمجموعات: حتى 16 MiB للصور وفي الشبكة المحلية، و 1 MiB لغير ذلك، و 128 MiB للتمرير إلى عضو.
files-storage = التخزين
files-storage-means = اعرض ملفات محادثاتك وأزلها.
files-storage-total = تشغل الملفات { $size }
files-storage-about = لا تُحتسب النسخ التي حفظتها في أماكن أخرى.
files-storage-line = { $size } · الملفات التي تشغل مساحة: { $count }
files-error-file = حدثت مشكلة في ملف.
files-error-no-file = هذا الملف ليس على هذا الجهاز، أو أنه نُقل أو عُدّل.
files-error-too-large = الملف كبير جدًا.
files-error-picture = تعذّر تحويل صورة. أزلها أو اختر «إرسال كملف».
files-error-no-microphone = لم يُعثر على ميكروفون.
files-error-nothing-recorded = لم يُسجَّل شيء.
files-error-timer = تغيّرت مدة الرسائل المؤقتة، لذلك لم يُرسل الباقي. تحقق من المدة وأرسله مرة أخرى.
files-error-location = قد يحتوي هذا الملف على بيانات موقع تتعذر إزالتها. لإرساله رغم ذلك، فعّل «إرسال كملف».
files-folder-unchanged = تحتفظ ملفات المجلد ببياناتها الوصفية، مثل مكان التقاط الصورة.
files-hidden-left = الملفات المخفية مثل { $file } مستبعدة. تضمينها
files-hidden-sent = الملفات المخفية مثل { $file } مضمّنة. استبعادها
files-stop-voice = إيقاف التشغيل
files-voice-speed = السرعة: { $speed }
files-open = فتح
files-open-refused = لا يفتح torTalk هذا الملف لأن محتواه ليس نوعًا معروفًا من المستندات أو الصور أو الصوت أو الفيديو. لا تحفظه إلا إذا كنت تثق بالمرسل.
files-save-all = حفظ الكل
files-tile = { $file }، { $number } من { $count }
files-media = الوسائط والملفات والروابط
files-media-pictures = الوسائط
files-media-files = الملفات
files-media-links = الروابط
files-media-empty = لا يوجد شيء في هذه المحادثة
files-show-in-chat = عرض في المحادثة
files-jump-date = الانتقال إلى تاريخ
files-edit = قص أو تغطية
files-edit-cover = تغطية
files-edit-cover-means = لوّن فوق ما يجب ألا يُرسل.
files-edit-crop = قص
files-edit-crop-means = اسحب فوق الجزء الذي تريد إبقاءه.
files-edit-brush = تغيير حجم الفرشاة
files-edit-undo = تراجع
files-edit-done = تم
files-avatar-choose = اختيار صورة
files-avatar-own = لا تصل إلا إلى جهات اتصالك، دون بياناتها الوصفية.
files-avatar-group = لا تصل إلا إلى الأعضاء، دون بياناتها الوصفية.
files-avatar-remove = إزالة الصورة

## Phones

phones-not-built = تطبيق الويب غير مثبّت. ثبّت حزمة torTalk أو شغّل «cargo xtask web --install» في مجلد الشيفرة المصدرية.
contact-web = يستخدم صفحة ويب
contact-web-means = لا تصل الرسائل إلا وهي مفتوحة، ومن يقدّمها يمكنه تقديم صفحة مزيفة تقرؤها.

## Without internet

offgrid-carry = تمرير رسائل الجميع
offgrid-carry-means = تبادل رسائل مشفّرة مع الغرباء القريبين الذين فعّلوا هذا الخيار، لتواصل رسائلك ورسائلهم طريقها. يحتاج المستلم إلى تفعيله أيضًا. لا يستطيع الوسطاء قراءة الرسائل، وهي لا تذكر اسم أحد. يمكن لمن في شبكتك معرفة أنك تمرّر الرسائل. يشغل ذلك حتى 70 ميبيبايت وبعض المعالجة لكل رسالة ترسلها.
offgrid-carry-status = المخزَّن: { $count } ({ $size }). الوسطاء القريبون: { $nearby }.
offgrid-carry-invisible = لا يجري أي تبادل ما دمت غير مرئي لأحد.
offgrid-neighbours = الإرسال عبر الجيران
offgrid-neighbours-means = تصل النصوص والإيصالات ورسائل المجموعات إلى المرحّلات عبر جار يشارك اتصاله بالإنترنت. أما الملفات الكبيرة وطلبات الأشخاص الجدد فلا.
offgrid-neighbours-seen = يرى الوسطاء وذلك الجار المرحّل الذي تستخدمه وحجم كل رسالة، ولا يستطيعون قراءتها.
offgrid-also-carries = يؤدي هذا أيضًا إلى تشغيل «تمرير رسائل الجميع».
offgrid-neighbours-idle = غير مستخدم الآن. يبدأ عندما يتعذّر الوصول إلى مرحّل.
offgrid-neighbours-unanswered = لم يصل أي رد عبر الجيران بعد.
offgrid-neighbours-answered = وصلت ردود عبر الجيران خلال الأيام الثلاثة الماضية.
offgrid-neighbours-waiting = الرسائل والإيصالات التي تنتظر تأكيد مرحّل: { $count }
offgrid-neighbours-no-relay = ليس لديك مرحّل، لذا لا يمكن أن تصلك الردود بهذه الطريقة.
offgrid-neighbours-old-relay = مرحّلك { $url } أقدم من أن يدعم هذا. اطلب من مشغّله تحديثه.
offgrid-stop-you = أنت
offgrid-stop-neighbours = الجيران
offgrid-stop-uplink = إنترنت مشترك
offgrid-stop-relay = المرحّل

## Routes

routes-last-relay = هذا آخر مرحّل لديك. لن يصل إليك البعيدون إلا عبر جهات اتصال مشتركة، أو عبر Tor حين تكونان متصلين.
routes-crowded = هذه الشبكة مزدحمة وقد لا يظهر بعض الأشخاص. دعواتهم ما زالت تعمل.

devices-title = الأجهزة
devices-means = استخدم المحادثات نفسها على هاتفك وحواسيبك الأخرى.
devices-linked-means = جهازك الرئيسي يحفظ مفتاحك ويربط الأجهزة الأخرى.
devices-this = هذا الجهاز
devices-synced = آخر مزامنة: { $time }
devices-never-synced = لم يُزامَن بعد
devices-waiting = تغييرات تنتظر: { $count }
devices-unlink = إلغاء الربط
devices-unlink-title = إلغاء ربط «{ $name }»؟
devices-unlink-this-title = إلغاء ربط هذا الجهاز؟
devices-unlink-stops = يتوقف عن تلقي رسائلك وعن الكتابة باسمك حين تعلم جهات اتصالك بذلك.
devices-unlink-unsynced = لن تصل إلى هذا الجهاز الرسائل وجهات الاتصال التي أضافها منذ آخر مزامنة. أضف هؤلاء الأشخاص هنا من جديد، وإلا فسيواصلون الكتابة إليه.
devices-unlink-unsent = تضيع التغييرات التي لم تغادر هذا الجهاز بعد.
devices-unlink-no-wipe = لا يُمحى منه شيء: لا يوجد مسح عن بُعد. من يحمله يستطيع قراءة ما فيه.
devices-unlink-this-keeps = تبقى محادثاته قابلة للقراءة حتى تمحوها.
devices-unlink-number = تبقى أرقام الأمان كما هي.
devices-erase = محو هذا الجهاز…
devices-link = ربط جهاز
devices-passphrase = أدخل كلمة السر لربط جهاز.
devices-continue = متابعة
devices-code = رمز QR لربط جهاز
devices-code-phone = على الهاتف، امسح هذا الرمز.
devices-code-computer = على الحاسوب، اختر «الربط بجهازي الرئيسي» عند التشغيل الأول والصق الرمز.
devices-code-secret = استخدمه على جهاز تملكه فقط.
devices-code-left = صالح لمدة { $time }
devices-code-copy = نسخ الرمز
devices-code-ended = لم يعد هذا الرمز يعمل.
devices-code-new = عرض رمز جديد
devices-digits-title = أدخل الأرقام الستة
devices-digits-asking = يطلب الربط: { $name }
devices-digits-warning = سيقرأ ذلك الجهاز كل محادثاتك ويكتب باسمك. أدخل فقط أرقامًا تراها على جهاز تملكه، ولا تُدخل أبدًا أرقامًا يرسلها إليك أحد أو يمليها عليك.
devices-digits = ستة أرقام
devices-digits-tries = المحاولات المتبقية: { $count }
devices-replace = استبدال «{ $name }» وإلغاء ربطه
devices-confirm = ربط الجهاز
devices-finishing = بانتظار انتهاء الجهاز الجديد. أبقِ torTalk مفتوحًا على الجهازين.
devices-done-title = تم ربط «{ $name }»
devices-done = يجري نسخ جهات اتصالك ومجموعاتك ورسائلك الأخيرة إليه. أبقِ torTalk مفتوحًا على الجهازين الآن.
devices-ok = تم
devices-join = الربط بجهازي الرئيسي
devices-join-text = على جهازك الرئيسي، افتح الإعدادات ثم الأجهزة واختر «ربط جهاز».
devices-join-paste = الصق رمز الربط
devices-join-name = اسم هذا الجهاز
devices-join-digits = أدخل هذه الأرقام على جهازك الرئيسي
devices-join-waiting = بانتظار جهازك الرئيسي…
devices-join-again = البدء من جديد
devices-not-invite = هذا رمز لربط جهاز وليس دعوة. يعمل فقط على جهاز جديد، في «الربط بجهازي الرئيسي».
devices-group-waits = سينشئ جهازك الرئيسي المجموعة، ثم تظهر هنا.
devices-restore-title = هل ما زلت تستخدم الجهاز الذي أنشأ النسخة الاحتياطية؟
devices-restore-text = يجب ألا يعمل الملف الشخصي المستعاد على جهازين: ستفوت كلًّا منهما رسائل. أما الأجهزة المرتبطة فيصلها كل شيء.
devices-restore-link = نعم، اربط هذا الجهاز به
devices-restore-go = لا، استعد النسخة الاحتياطية
devices-deletes-on-all = يتم الحذف من جميع أجهزتك، ولا يمكن التراجع عنه.
devices-backup-means = يحفظ رسائل هذا الجهاز وملفاته للقراءة. مفتاحك موجود فقط في النسخة الاحتياطية لجهازك الرئيسي.

## Calls
call-start = اتصال
call-answer = رد
call-decline = رفض
call-end = إنهاء
call-mute = كتم
call-unmute = إلغاء الكتم
call-back = معاودة الاتصال
call-again = اتصل مجددًا
call-microphone = الميكروفون
call-speaker = مكبر الصوت
call-default-device = الافتراضي للنظام

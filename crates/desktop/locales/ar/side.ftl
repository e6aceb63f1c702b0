# model-translated

side-add = إضافة شخص
side-profile = ملفك الشخصي
side-somebody = شخص جديد

side-says-hello = يلقي التحية
side-ask-more = { $count ->
    [zero] لا أحد آخر يلقي التحية
    [one] شخص آخر يلقي التحية
    [two] شخصان آخران يلقيان التحية
    [few] { $count } آخرون يلقون التحية
    [many] { $count } آخرون يلقون التحية
   *[other] { $count } آخرون يلقون التحية
}

side-draft = مسودة:
side-unsent = لم تُرسل:
side-needs-update = تحتاج إلى torTalk أحدث
side-nothing-yet = لم يُكتب شيء بعد
side-not-accepted = لم يردّ بعد

side-unread = { $count ->
    [zero] لا رسائل جديدة
    [one] رسالة جديدة واحدة
    [two] رسالتان جديدتان
    [few] { $count } رسائل جديدة
    [many] { $count } رسالة جديدة
   *[other] { $count } رسالة جديدة
}
side-muted = الصوت مكتوم
side-here = قريب الآن
side-verified = قورنت الأرقام
side-asks = يطلب أن يكون من جهات اتصالك

side-nearby = بالقرب منك
side-say-hello = إلقاء التحية
side-add-back = إضافة
side-nobody-near = لا أحد آخر حاليًا
side-looking = جارٍ البحث حولك على شبكة Wi-Fi هذه. من يفتح torTalk يظهر هنا.
side-hidden = اخترت ألا يراك أحد، لذلك لا يظهر أحد هنا.
side-change = تغيير ذلك
side-why-nobody = لماذا لا أرى أحدًا؟
side-near-below = { $count ->
    [zero] لا أحد جديد بالقرب منك
    [one] شخص جديد بالقرب منك
    [two] شخصان جديدان بالقرب منك
    [few] { $count } أشخاص جدد بالقرب منك
    [many] { $count } شخصًا جديدًا بالقرب منك
   *[other] { $count } شخص جديد بالقرب منك
}

side-people = الأشخاص
side-messages = الرسائل
side-searching = جارٍ البحث في رسائلك
side-nothing-found = لا توجد رسالة بهذه الكلمات
side-nobody-found = لا أحد بهذا الاسم
side-you = أنت:

side-menu = خيارات { $name }
side-really = هل هذا { $name } حقًا؟
side-rename = إعادة التسمية
side-mute = كتم الصوت
side-unmute = إلغاء كتم الصوت
side-block = حظر…
side-remove = إزالة من جهات الاتصال…

side-safety = الأمان
side-safety-off = متوقف · المرحّلات ترى عنوان IP
side-safety-idle = متوقف · دون Tor
side-safety-starting = لا يخرج شيء بعد · { $percent } %
side-safety-on = يعمل · مكانك مخفي عن المرحّلات
side-safety-local = لا Tor · الشبكة المحلية فقط
side-safety-later = ليس بعد · أعد تشغيل torTalk
side-safety-failed = لا Tor · لا يُرسل شيء

side-safety-off-means = يرسل الأمان كل ما يغادر شبكتك المحلية عبر Tor، فيخفي عنوان IP عن المرحّلات وجهات الاتصال. تستغرق الرسائل وقتًا أطول، ولا يُعثر على القريبين إلا في الشبكات التي تثق بها.
side-safety-on-means = كل ما يخرج من شبكة Wi-Fi هذه يمر عبر Tor الذي يخفي من أين أتى.
side-safety-later-means = برنامج آخر يشغّل torTalk لهذه النافذة. يسري الأمان فور إعادة تشغيل ذلك البرنامج.
side-safety-starting-means = لا يخرج شيء من شبكة Wi-Fi هذه حتى يجهز Tor.
side-safety-no-tor = Tor غير متصل
side-safety-turn-off = إيقاف
side-safety-turn-on = تشغيل
side-safety-turning-on = لم يعمل بعد · لحظة
side-safety-turning-off = يجري إيقافه · لحظة
side-safety-turning-on-means = تُغلق الآن الاتصالات التي تُظهر مكانك.
side-safety-turning-off-means = ما زال ساريًا. وفور إيقافه ترى المرحّلات المكان الذي تتصل منه.
side-safety-failed-means = لا يخرج شيء من شبكة Wi-Fi هذه حتى يعمل Tor.
side-safety-details = التفاصيل
side-untrusted = الأمان يعمل، لذلك لا يُبحث عن أحد على شبكة Wi-Fi لا تثق بها.
side-trust = الثقة بشبكة Wi-Fi هذه

side-palette = من أو ماذا؟
side-palette-nothing = لا أحد ولا شيء بهذا الاسم
side-palette-safety-on = تشغيل الأمان
side-palette-safety-off = إيقاف الأمان
side-palette-copy-invite = نسخ دعوتي
side-palette-quit = إنهاء torTalk

side-keys = المفاتيح
side-keys-find = البحث عن شخص أو عن شيء تفعله
side-keys-search = البحث في هذه المحادثة
side-keys-next = المحادثة الأعلى، الأسفل
side-keys-first = المحادثات التسع الأولى
side-keys-send = إرسال
side-keys-line = بدء سطر جديد
side-keys-again = في حقل فارغ: آخر رسالة لم تُرسل
side-keys-through = التنقل بين كل شيء
side-keys-close = إغلاق المفتوح، ثم الرجوع
side-keys-size = أكبر، أصغر، 100 %
side-keys-this = هذه القائمة

side-elsewhere = torTalk الخاص بك مفتوح على حاسوب آخر أيضًا. تصل كل رسالة إلى واحد منهما فقط: أغلق torTalk على أحدهما.
side-elsewhere-before = استُخدم torTalk الخاص بك على حاسوب آخر، أو أُعيدت نسخة أقدم منه. استخدمه على حاسوب واحد فقط: كل رسالة تصل إلى واحد فقط.
side-drafts-unsaved = مسوداتك أطول من أن تُحفظ وستضيع عند الخروج. أرسل بعضها أو اختصره.
side-key-change = جارٍ تشفير محادثاتك بمفتاح جديد: { $percent } ٪
side-key-replaced = لديك مفتاح جديد، وستنتقل إليه جهات الاتصال حين الوصول إليها. عيّن الآن كلمة سر جديدة، وأنشئ نسخة احتياطية جديدة، وأتلف ورقة الاستعادة القديمة.
side-sheet-void = ورقة الاستعادة التي ألغيتها غير صالحة. احذف النسخ التي أنشأتها أو أتلفها.

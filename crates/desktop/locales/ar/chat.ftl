# Replies, reactions, edits, deletion, disappearing messages and actions on a whole chat.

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

chat-needs-node = غير متاح. ربما يعمل إصدار آخر من torTalk على هذا الملف الشخصي.

chat-editing = تعديل الرسالة
chat-edit-save = إرسال التعديل
chat-edit-cancel = إلغاء التعديل
chat-replying = رد على { $name }
chat-replying-self = رد على رسالتك
chat-reply-cancel = إلغاء الرد
chat-reply-plain = يُرسل هذا الرد نصًا عاديًا دون الاقتباس.

chat-quote = اقتباس: { $quote }
chat-quote-missing = الرسالة الأصلية غير متاحة
chat-edited = معدّلة · { $time }
chat-reacted = تفاعل { $name } بـ { $emoji }
chat-reacted-you = تفاعلت بـ { $emoji }
chat-reacted-both = تفاعلت أنت و{ $name } بـ { $emoji }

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
chat-interrupted-message = حُذفت الرسالة أو اختفت للتو.
chat-interrupted-contact = أُزيلت جهة الاتصال هذه أو أصبح لها مفتاح جديد، فلم يُغيَّر اسمها.
chat-interrupted-key = غيّرت جهة الاتصال هذه مفتاحها للتو.
chat-interrupted-removed = أُزيلت جهة الاتصال هذه للتو.
chat-forward-unchanged = تُعاد الملفات دون تغيير، مع أي بيانات موقع فيها.
chat-forward-location = يحتوي أحد الملفات على بيانات موقع، وستُرسل معه.
chat-forwarded = أُعيد التوجيه إلى { $names }
chat-forwarding = جارٍ تحضير ملف كبير لإعادة توجيهه. أبقِ torTalk مفتوحًا وغير مقفل.
chat-forward-interrupted = أُغلق torTalk أو قُفل أو أُعيد تشغيله أثناء إعادة توجيه ملف كبير. راجع محادثات المستلمين وأعد توجيه ما ينقص.
chat-delete-title = { $count ->
    [one] حذف هذه الرسالة؟
    [two] حذف رسالتين؟
    [few] حذف { $count } رسائل؟
   *[other] حذف { $count } رسالة؟
}
chat-delete-me-means = «حذف لديّ» يحذف من هذا الحاسوب فقط، ولا يمكن التراجع عنه.
chat-delete-undelivered = لن تُرسل الرسائل غير المسلَّمة. قد تصل رسالة موجودة بالفعل لدى مرحّل أو جهة اتصال.
chat-delete-files = تبقى الملفات التي لم ينزّلها { $name } متاحة حتى 14 يومًا. لسحب ملف، ألغِ إرساله أولًا.
chat-delete-everyone-means = «حذف لدى الجميع» يترك علامة هنا ويطلب من torTalk لدى { $name } فعل الشيء نفسه، ولا يمكن التراجع عنه.
chat-delete-copies = قد يحتفظ المستلمون والنسخ الاحتياطية بنسخ.
chat-delete-saved-files = تبقى الملفات التي حفظتها أو نزّلتها إلى مجلد في مكانها.

chat-timer = الرسائل المؤقتة
chat-timer-menu = الرسائل المؤقتة…
chat-timer-means = تُحذف الرسائل الجديدة لدى الطرفين بعد هذه المدة. تبدأ عند التسليم للمرسل وعند القراءة للمستلم، الذي يمكنه مع ذلك الاحتفاظ بنسخة.
chat-timer-means-notes = تُحذف الملاحظات الجديدة بعد هذه المدة.
chat-timer-off = إيقاف
chat-timer-current = الرسائل المؤقتة: { $time }
chat-expires = تختفي: { $time }
chat-timer-now = { $change } (الآن: { $time })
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
chat-copy-draft = نسخ المسودة
chat-archive-back = المؤرشفة: العودة إلى المحادثات
chat-clear-menu = مسح المحادثة…
chat-clear-title = مسح محادثة «{ $name }»؟
chat-clear-means = تُحذف كل رسائل هذه المحادثة من هذا الحاسوب، ولا يمكن التراجع عن ذلك.
chat-clear-kept = لا يُحذف شيء من جهاز { $name } ولا من نسخك الاحتياطية.
chat-clear-still-sent = استثناء: يبقى طلب الاتصال أو تغيير المؤقت أو الحذف لدى الجميع الذي لم يُسلَّم، ويُرسَل.
chat-clear-go = مسح المحادثة
chat-delete-menu = حذف المحادثة…
chat-delete-chat-title = حذف محادثة «{ $name }»؟
chat-delete-chat-means = تبقى جهة الاتصال. ابحث عن اسمها لمراسلتها من جديد.
chat-delete-chat-go = حذف المحادثة
chat-remove-history = حذف سجل المحادثة أيضًا
chat-remove-history-means = يُحذف سجل المحادثة نهائيًا من هذا الحاسوب، ويبقى على جهاز { $name }.
chat-export-menu = تصدير المحادثة…
chat-export-title = تصدير المحادثة
chat-export-html = صفحة ويب (HTML)
chat-export-text = نص عادي
chat-export-json = بيانات (JSON)
chat-export-plain = الملف غير مشفّر. يمكن لمن يملكه قراءة المحادثة.
chat-export-timed = تُستثنى الرسائل المؤقتة.
chat-export-go = حفظ…
chat-export-omitted = حُفظ في { $file }. الرسائل المؤقتة المستثناة: { $count }
chat-note-to-self = ملاحظة لنفسي
chat-notes-empty = تُحفظ الملاحظات التي تكتبها هنا في ملفك الشخصي ولا تُرسل إلى أحد.
chat-notes-write = اكتب ملاحظة

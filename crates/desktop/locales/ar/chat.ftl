# Replies, reactions, edits, deletion, disappearing messages and actions on a whole chat.

chat-needs-node = غير متاح. ربما يعمل إصدار آخر من torTalk على هذا الملف الشخصي.

chat-reply-plain = يُرسل هذا الرد نصًا عاديًا دون الاقتباس.

chat-reacted-both = تفاعلت أنت و{ $name } بـ { $emoji }

chat-interrupted-message = حُذفت الرسالة أو اختفت للتو.
chat-interrupted-contact = أُزيلت جهة الاتصال هذه أو أصبح لها مفتاح جديد، فلم يُغيَّر اسمها.
chat-interrupted-key = غيّرت جهة الاتصال هذه مفتاحها للتو.
chat-interrupted-removed = أُزيلت جهة الاتصال هذه للتو.
chat-forward-location = يحتوي أحد الملفات على بيانات موقع، وستُرسل معه.
chat-forwarding = جارٍ تحضير ملف كبير لإعادة توجيهه. أبقِ torTalk مفتوحًا وغير مقفل.
chat-forward-interrupted = أُغلق torTalk أو قُفل أو أُعيد تشغيله أثناء إعادة توجيه ملف كبير. راجع محادثات المستلمين وأعد توجيه ما ينقص.
chat-delete-me-means = «حذف لديّ» يحذف من هذا الحاسوب فقط، ولا يمكن التراجع عنه.
chat-delete-undelivered = لن تُرسل الرسائل غير المسلَّمة. قد تصل رسالة موجودة بالفعل لدى مرحّل أو جهة اتصال.
chat-delete-files = تبقى الملفات التي لم ينزّلها { $name } متاحة حتى 14 يومًا. لسحب ملف، ألغِ إرساله أولًا.
chat-delete-saved-files = تبقى الملفات التي حفظتها أو نزّلتها إلى مجلد في مكانها.

chat-timer-menu = الرسائل المؤقتة…
chat-expires = تختفي: { $time }
chat-timer-now = { $change } (الآن: { $time })

chat-copy-draft = نسخ المسودة
chat-archive-back = المؤرشفة: العودة إلى المحادثات
chat-clear-still-sent = استثناء: يبقى طلب الاتصال أو تغيير المؤقت أو الحذف لدى الجميع الذي لم يُسلَّم، ويُرسَل.
chat-remove-history = حذف سجل المحادثة أيضًا
chat-remove-history-means = يُحذف سجل المحادثة نهائيًا من هذا الحاسوب، ويبقى على جهاز { $name }.
chat-export-omitted = حُفظ في { $file }. الرسائل المؤقتة المستثناة: { $count }

chat-settings-failed = تعذّر فتح إعدادات النظام.

chat-menu-more = إجراءات أخرى

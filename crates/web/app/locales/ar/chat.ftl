web-album = ألبوم من { $count }
web-remove-files = هل تريد إزالة الملفات ({ $count }) من هذا الجهاز؟
web-zoom = كبّر بإصبعين أو بعجلة الفأرة.
web-delete-members = يترك «حذف لدى الجميع» علامة هنا، ويطلب من torTalk لدى كل عضو فعل الشيء نفسه. لا يمكن التراجع عن ذلك.

web-chat-missing = تعذّر تحميل جزء من هذه الصفحة.

web-gallery = صورة أو فيديو

web-call-experimental = المكالمات في المتصفح تجريبية
web-call-keep-open = أبقِ هذه الصفحة مفتوحة أثناء المكالمة.
web-call-minimise = تصغير المكالمة
web-call-devices = الميكروفون ومكبر الصوت
web-microphone-busy = تعذّر فتح الميكروفون. ربما يستخدمه تطبيق آخر.

# The "New" dialog, and the screens of groups. Model-translated.

side-new = جديد
side-new-search = ابحث في جهات الاتصال أو الصق دعوة
side-new-contact-hint = شارك دعوتك أو أدخل دعوة غيرك
side-new-contacts = جهات الاتصال
group-on = مفعّل
group-invite = دعوة
group-edit-title = تعديل المجموعة
group-chip-remove = إلغاء تحديد { $name }
group-link-create = إنشاء رابط
group-join-seen = سيرى الأعضاء اسمك ومرحّلاتك.
group-join-address = إذا شغّل أحدهم مرحّلًا، فيمكنه رؤية عنوان IP الخاص بك.
group-mentioned = فيها إشارة إليك
group-preview-author = { $name }:
group-delete-everyone-means = يترك «حذف لدى الجميع» علامة هنا، ويطلب من torTalk لدى كل عضو فعل الشيء نفسه. لا يمكن التراجع عن ذلك.

group-member-requests = طلبات الاتصال من أعضاء المجموعات
group-member-requests-means = يمكن لأعضاء مجموعاتك إرسال طلبات اتصال إليك.
group-storage = حد التخزين لمجموعة واحدة، بوحدة MiB
group-storage-total = حد التخزين لكل المجموعات، بوحدة MiB
group-storage-means = عند بلوغ الحد، لا تُقبل رسائل جديدة.

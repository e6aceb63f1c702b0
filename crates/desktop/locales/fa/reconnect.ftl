# Reconnecting with a contact whom messages may not reach.

people-add-reconnected = دعوت‌نامه ذخیره شد. torTalk در صورت نیاز با آن به مخاطب می‌رسد.

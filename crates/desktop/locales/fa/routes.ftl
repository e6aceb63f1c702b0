# Tor invites and missing routes. Model-translated.

routes-tor = استفاده از Tor برای افراد دور
routes-tor-means = بدون سرور گفتگو کنید. بدون رله، هر دو باید هم‌زمان آنلاین باشید. این شما را پنهان نمی‌کند: افراد نزدیک همچنان شما را می‌بینند، شبکه‌تان می‌بیند که از Tor استفاده می‌کنید و مخاطبان می‌بینند چه زمانی آنلاین هستید.
routes-use-tor = استفاده از Tor
routes-no-tor = بدون Tor
routes-use-relay = افزودن رله به جای آن
routes-invite = دعوت از فردی دور
routes-invite-means = کپی شد. آن را بفرستید و torTalk را باز نگه دارید. هر کس آن را داشته باشد می‌بیند چه زمانی آنلاین هستید.
routes-invite-online = از راه Tor آنلاین است. انقضا: { $time }
routes-invite-offline = اکنون آنلاین نیست. انقضا: { $time }
routes-open-invite = دعوت‌نامهٔ باز
routes-close-invite = بستن این دعوت‌نامه
routes-found = این دعوت‌نامه از راه Tor کار می‌کند. هر دو باید هم‌زمان آنلاین باشید.
routes-found-expired = این دعوت‌نامه منقضی شده و دیگر از راه Tor کار نمی‌کند. دعوت‌نامهٔ تازه بخواهید یا مال خودتان را بفرستید.
routes-own-addresses = نشانی‌های شما

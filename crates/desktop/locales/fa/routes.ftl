# Tor invites and missing routes. Model-translated.

routes-tor = استفاده از Tor برای افراد دور
routes-tor-means = بدون سرور گفتگو کنید. بدون رله، هر دو باید هم‌زمان آنلاین باشید. این شما را پنهان نمی‌کند: افراد نزدیک همچنان شما را می‌بینند، شبکه‌تان می‌بیند که از Tor استفاده می‌کنید و مخاطبان می‌بینند چه زمانی آنلاین هستید.
routes-further = دسترسی دورتر…
routes-add-tor = استفاده از Tor هم…
routes-progress = { $line }، { $percent }٪
routes-tor-title = برای دسترسی دورتر از Tor استفاده شود؟
routes-tor-online = به سرور نیاز ندارد، اما هر دو باید آنلاین باشید.
routes-tor-seen = شبکه‌تان می‌بیند که از Tor استفاده می‌کنید. مخاطبان و هر کس دعوت‌نامه‌تان را دارد می‌بینند چه زمانی آنلاین هستید.
routes-tor-address = نشانی IP شما را پنهان نمی‌کند. «ایمنی» این کار را می‌کند.
routes-blocked = Tor اینجا مسدود است
routes-relay-moves = رله شما { $old } اعلام کرده که به { $new } منتقل می‌شود. به نشانی تازه بروید تا پیام‌ها همچنان برسند.
routes-relay-follow = استفاده از نشانی تازه
routes-use-tor = استفاده از Tor
routes-no-tor = الان نه
routes-use-relay = افزودن رله به جای آن
routes-invite-means = تا رسیدن پاسخ، torTalk را باز نگه دارید. هر کس این دعوت‌نامه را داشته باشد می‌بیند چه زمانی آنلاین هستید.
routes-invite-online = از راه Tor آنلاین است. انقضا: { $time }
routes-invite-offline = اکنون آنلاین نیست. انقضا: { $time }
routes-open-invite = دعوت‌نامه از راه Tor
routes-close-invite = بستن این دعوت‌نامه
routes-found = این دعوت‌نامه از راه Tor کار می‌کند. هر دو باید هم‌زمان آنلاین باشید.
routes-found-expired = این دعوت‌نامه منقضی شده و دیگر از راه Tor کار نمی‌کند. دعوت‌نامهٔ تازه بخواهید یا مال خودتان را بفرستید.
routes-own-addresses = نشانی‌های شما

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
routes-last-relay = این آخرین رلهٔ شماست. افراد دور فقط از راه مخاطبان مشترک، یا وقتی هر دو آنلاین هستید از راه Tor، به شما دسترسی خواهند داشت.
routes-own-addresses = نشانی‌های شما
routes-crowded = این شبکه شلوغ است و شاید برخی افراد دیده نشوند. دعوت‌نامه‌هایشان همچنان کار می‌کند.
doctor-route-local-invite =
    { view-route-local-invite }
    اگر دور است، یکی از شما «دعوت از فردی دور» را انتخاب کند.
doctor-route-invite-expired =
    { view-route-invite-expired }
    { view-route-invite-expired-advice }
doctor-route-needs-tor =
    { view-route-needs-tor }
    در تنظیمات «استفاده از Tor برای افراد دور» را روشن کنید.
doctor-route-no-relay =
    { view-route-no-relay }
    برای گفتگو از راه دور، هر دو در تنظیمات «استفاده از Tor برای افراد دور» را روشن کنید.
doctor-route-tor-not-ready =
    { view-route-tor-not-ready }
    برنامهٔ torTalk را باز نگه دارید.
doctor-route-invite-silent =
    { view-route-invite-silent }
    { view-route-invite-silent-advice }
doctor-route-offline =
    { view-route-offline }
    { view-route-offline-advice }
doctor-route-no-way-back =
    { view-route-no-way-back }
    یکی اضافه کنید، یا هر دو در تنظیمات «استفاده از Tor برای افراد دور» را روشن کنید.
doctor-route-invisible =
    { view-route-invisible }
    نمایانی خود را در تنظیمات تغییر دهید.
doctor-file-no-room =
    { view-file-no-room }
    { view-file-no-room-advice }
doctor-file-no-room-here =
    { view-file-no-room-here }
    { view-file-no-room-advice }
doctor-route-relay-full =
    { view-route-relay-full }
    { view-keeps-trying }
doctor-route-no-address =
    { view-route-no-address }
    { view-route-no-address-advice }

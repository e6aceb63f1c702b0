# model-translated

talk-verified = Контакт { $name } проверен

talk-safety-off = Защита выключена · релеи видят ваш IP-адрес
talk-safety-others = Защита выключена · релеи контактов могут видеть ваш IP-адрес
talk-safety-idle = Защита выключена
talk-safety-starting = Защита включена · отправка ждёт готовности Tor
talk-safety-starting-local = Защита включена · пока Tor не готов, только локальная сеть
talk-safety-on = Защита включена · IP-адрес скрыт за пределами локальной сети
talk-safety-local = Tor не подключён · только локальная сеть
talk-safety-failed = Tor не подключён · сообщения не покидают этот компьютер
talk-safety-turning-on = Защита ещё не включена
talk-safety-turning-off = Защита выключается

talk-search = Поиск в этом чате
talk-search-above = Предыдущее
talk-search-below = Следующее
talk-search-close = Закрыть поиск
talk-hits = { $at } из { $count }
talk-no-hits = Ничего не найдено
talk-words-only = Только слова

talk-mark-read = Отметить как прочитанное

talk-new = Новые
talk-reconnect-them = Запрос на восстановление связи: { $name }
talk-reconnect-me = { $name }: запрос на восстановление связи
talk-said = { $name }: { $text }, { $time }

talk-up = { $count ->
    [one] { $count } новое сообщение выше
    [few] { $count } новых сообщения выше
    [many] { $count } новых сообщений выше
   *[other] { $count } нового сообщения выше
}

talk-emoji-search = Поиск эмодзи (по-английски)
talk-emoji-none = Ничего не найдено
talk-emoji-tone = Цвет кожи
talk-emoji-smileys = Смайлики
talk-emoji-people = Люди
talk-emoji-nature = Животные и природа
talk-emoji-food = Еда и напитки
talk-emoji-travel = Поездки и места
talk-emoji-activities = Занятия
talk-emoji-objects = Предметы
talk-emoji-symbols = Символы
talk-emoji-flags = Флаги
talk-too-long = { $count ->
    [one] { $count } лишний символ
    [few] { $count } лишних символа
    [many] { $count } лишних символов
   *[other] { $count } лишнего символа
}

talk-not-sent = Не отправлено
talk-not-sent-long = Слишком длинное для отправки

talk-no-own-relay = Возможно, оно уже доставлено. У вас нет работающего релея, поэтому подтверждения и ответы приходят только пока вы на связи друг с другом, или через общий контакт. Проверьте релеи в настройках.

talk-shorten = Сократить и отправить снова

talk-copy-marked = Копировать выделенное
talk-copy-link = Копировать ссылку
talk-where-short = Сведения о доставке

talk-link-doubt = Некоторые буквы в этом имени похожи на другие. Посмотрите внимательно.

talk-choose = Выберите чат
talk-choose-hint = Или поздоровайтесь с кем-нибудь рядом.
talk-choose-alone = Ваши чаты находятся на боковой панели.
talk-empty-hint =
    Люди с torTalk в этой сети появляются автоматически.
    Остальных можно добавить по приглашению.
talk-add = Добавить контакт
talk-empty-nearby = Рядом есть люди
talk-empty-nearby-hint = Выберите кого-нибудь в списке и поздоровайтесь.
talk-empty-request = У вас запрос на общение
talk-empty-request-hint = Откройте его вверху списка.
talk-empty-requests = У вас запросы на общение
talk-empty-requests-hint = Откройте их вверху списка.
talk-emoji-complete = Tab вставляет { $name }

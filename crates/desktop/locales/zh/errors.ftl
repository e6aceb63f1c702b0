# model-translated

error-port = torTalk 无法监听其网络端口。
error-disk-full = 磁盘已满。请释放空间后重试。
error-settings-file = 设置文件无法读取或含有错误。
error-profile-missing = 此文件夹中没有完整的个人资料。
error-profile-in-use = 另一个 torTalk 进程正在使用此个人资料。请退出它后重试。
error-folder-not-empty = 文件夹不为空，无法在此创建个人资料。
error-key-file = 此个人资料的密钥文件丢失或已损坏。请从备份中恢复。
error-newer = 此个人资料需要更新版本的 torTalk。请更新 torTalk。
error-clock = 系统时钟不正确。请设置正确的日期和时间。
error-passphrase = 当前密码错误。
error-passphrase-unfinished = 密码已更改，但重新加密尚未完成，将在下次启动时继续。
error-start = torTalk 无法获得所需的系统资源。请关闭其他应用后重试。
error-connection = 无法与使用此个人资料的 torTalk 进程通信。
error-version = 另一版本的 torTalk 正在使用此个人资料。请更新较旧的版本。
error-recovery-other-code = 这不是此个人资料当前的恢复码。请确认恢复单是否正确。早于恢复单的备份无法识别该恢复码。
error-recovery-unfinished = 密钥更换被中断。在确定哪张有效之前，请保留两张恢复单。
error-recovery-unchanged = 密钥未更改。请保留旧恢复单，销毁新恢复单。
error-save-file = 无法保存文件。
error-clipboard-frozen = 未粘贴任何内容，因为你复制内容的那个程序没有响应。
error-print = 打印失败。
error-open-manual = 无法打开手册。
error-open-folder = 无法打开文件夹。
error-autostart = 无法更改“登录时打开”设置。

error-profile-change = 密码、密钥或恢复码的更改未完成。
error-save-cancelled = 导出或文件未保存，因为其间个人资料被锁定或重新打开。请重新保存。
error-erase = 个人资料未被完全删除。

using Praetor.Foundation.Backups;

namespace Praetor.Platform.ObjectStores;

/// <summary>
/// Chooses the store of a place. Nothing is opened, and the AWS SDK is not started, before the store is used.
/// </summary>
public static class BackupStores
{
    public static IBackupStore Of(BackupPlace place) =>
        place.Bucket.Length > 0 ? new S3Store(place) : new FolderStore(place.Folder);
}

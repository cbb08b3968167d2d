using Praetor.Foundation.Backups;

namespace Praetor.Platform.ObjectStores;

/// <summary>
/// Creates the store for a backup location. Nothing is opened, and the AWS SDK is not initialized, until the store is
/// used.
/// </summary>
public static class BackupStores
{
    public static IBackupStore Create(BackupPlace place) =>
        place.Bucket.Length > 0 ? new S3Store(place) : new DirectoryStore(place.DirectoryPath);
}

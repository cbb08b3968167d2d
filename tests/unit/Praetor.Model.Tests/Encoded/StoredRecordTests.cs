using Praetor.Foundation.Wire;
using Praetor.Model.Encoded;
using Praetor.Model.Mesh;
using Xunit;

namespace Praetor.Model.Tests.Encoded;

public sealed class StoredRecordTests
{
    [Fact]
    public void Change_keeps_unknown_fields_and_adds_no_missing_ones()
    {
        var sent = EncodedRecord.Empty.With("Provider"u8, "vault").With("OfNewerConsul"u8, 1);
        var stored = WireRecords.Decode<StoredRecord<CAConfiguration>>(sent.Encoded);

        var changed = stored.With(stored.Value with { ClusterID = "c" });

        Assert.Equal(("vault", "c"), (changed.Value.Provider, changed.Value.ClusterID));
        Assert.Equal(sent.With("ClusterID"u8, "c").Encoded, WireRecords.Encode(changed));
    }

    [Fact]
    public void Field_of_another_type_is_rejected_when_the_record_is_read() =>
        Assert.Throws<WireFormatException>(static () =>
            WireRecords.Decode<StoredRecord<CAConfiguration>>(EncodedRecord.Empty.With("Provider"u8, 1).Encoded)
        );
}

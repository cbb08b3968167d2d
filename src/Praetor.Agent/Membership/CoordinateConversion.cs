using Praetor.Model.Coordinates;
using Coordinate = Praetor.Gossip.Coordinates.Coordinate;

namespace Praetor.Agent.Membership;

/// <summary>Converts network coordinates of gossip to the form of the API and of RPC.</summary>
public static class CoordinateConversion
{
    public static NetworkCoordinate ToRecord(Coordinate place) =>
        new()
        {
            Vec = place.Vector,
            Error = place.Error,
            Adjustment = place.Adjustment,
            Height = place.Height,
        };
}
